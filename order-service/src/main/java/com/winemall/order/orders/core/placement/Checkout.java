package com.winemall.order.orders.core.placement;

import com.winemall.contracts.CouponCode;
import com.winemall.order.orders.core.Order;
import org.jspecify.annotations.Nullable;

/// What came with the request that placed an order.
///
/// @param termsVersion of the merchant's terms that the customer was shown, or else that were in
///   force
/// @param confirmedAge the age that the customer has confirmed to have reached
/// @param traceparent of the sampled trace in which the order was placed
/// @param placedBy absent unless staff placed it at the customer's request
public record Checkout(
        @Nullable CouponCode couponCode,
        @Nullable String termsVersion,
        @Nullable Integer confirmedAge,
        @Nullable String traceparent,
        Order.@Nullable Staff placedBy) {

    public static final Checkout NONE = new Checkout(null, null, null, null, null);

    public Checkout withTerms(String version) {
        return new Checkout(couponCode, version, confirmedAge, traceparent, placedBy);
    }

    public Checkout withConfirmedAge(int age) {
        return new Checkout(couponCode, termsVersion, age, traceparent, placedBy);
    }
}
