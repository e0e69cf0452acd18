package com.winemall.order.sales.core.sale;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The units that have left a sale since it got its allotment (ADR 20). The plan's quantity is
/// without them, and the quantities in messages of product-service include them.
///
/// @param returned the units returned to stock
/// @param writtenOff the units broken or lost
/// @param reason the reason for the latest write-off
/// @param writtenOffAt when these were written off; null if that is not known
/// @param confirmed whether product-service has taken all these units out of the allotment
/// @param taken the units sold at the point of sale
/// @param shortfall the further units sold at the point of sale that the plan's quantity still
///   includes
@RecordBuilder
public record Shrinkage(
        int returned,
        int writtenOff,
        @Nullable String reason,
        @Nullable Instant writtenOffAt,
        boolean confirmed,
        int taken,
        int shortfall)
        implements ShrinkageBuilder.With {

    static final Shrinkage NONE = new Shrinkage(0, 0, null, null, true, 0, 0);

    public int units() {
        return reduction() + taken;
    }

    /// Returns the units that the sale has returned or written off.
    public int reduction() {
        return returned + writtenOff;
    }

    public Shrinkage returning(int more) {
        return with().returned(returned + more).confirmed(false).build();
    }

    public Shrinkage writingOff(int more, String writeOffReason, Instant now) {
        return with().writtenOff(writtenOff + more)
                .reason(writeOffReason)
                .writtenOffAt(now)
                .confirmed(false)
                .build();
    }

    public Shrinkage soldAtPos(int total) {
        return withShortfall(total - taken);
    }

    public Shrinkage leavingPlan(int units) {
        return with().taken(taken + units).shortfall(shortfall - units).build();
    }
}
