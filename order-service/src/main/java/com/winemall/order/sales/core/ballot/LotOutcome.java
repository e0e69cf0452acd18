package com.winemall.order.sales.core.ballot;

/// The state of a lot, as last published in the file of a ballot's outcomes.
///
/// @param held the units that the lot has now
/// @param writtenOff the units written off; defined in [WonOrder], as are `removedByShop` and
///   `refundedOnRequest`
public record LotOutcome(
        Stage stage, int held, int writtenOff, int removedByShop, int refundedOnRequest) {

    /// Returns the outcome of a lot that the file has not named yet.
    public static LotOutcome asDrawn(BallotLot lot) {
        return withoutOrder(Stage.DRAWN, lot.won());
    }

    public static LotOutcome withoutOrder(Stage stage, int held) {
        return new LotOutcome(stage, held, 0, 0, 0);
    }

    public enum Stage {
        DRAWN,
        PASSED_OVER,
        ORDERED,
        PAID
    }
}
