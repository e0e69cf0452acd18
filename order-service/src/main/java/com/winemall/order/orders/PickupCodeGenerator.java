package com.winemall.order.orders;

import com.winemall.order.orders.core.fulfilment.Pickup;
import java.security.SecureRandom;

/// The codes that customers show in the store.
public final class PickupCodeGenerator {

    private static final SecureRandom RANDOM = new SecureRandom();

    private PickupCodeGenerator() {}

    public static String next() {
        return Pickup.codeOf(RANDOM.nextLong());
    }
}
