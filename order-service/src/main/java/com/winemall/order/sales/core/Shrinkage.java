package com.winemall.order.sales.core;

import org.jspecify.annotations.Nullable;

/// The units that a sale has given up since it got its allotment (ADR 58). The plan's quantity is
/// without them, and the quantities in messages of product-service include them.
///
/// @param givenBack units that went back to the stock
/// @param writtenOff units that broke or were lost
/// @param reason for the last units that were written off
/// @param confirmed whether product-service has taken all these units out of the allotment
public record Shrinkage(int givenBack, int writtenOff, @Nullable String reason, boolean confirmed) {

    static final Shrinkage NONE = new Shrinkage(0, 0, null, true);

    public int units() {
        return givenBack + writtenOff;
    }

    Shrinkage givingBack(int more) {
        return new Shrinkage(givenBack + more, writtenOff, reason, false);
    }

    Shrinkage writingOff(int more, String why) {
        return new Shrinkage(givenBack, writtenOff + more, why, false);
    }

    Shrinkage asConfirmed() {
        return new Shrinkage(givenBack, writtenOff, reason, true);
    }
}
