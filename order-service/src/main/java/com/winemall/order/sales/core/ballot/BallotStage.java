package com.winemall.order.sales.core.ballot;

/// How far a ballot is, as its entrants see it.
public enum BallotStage {
    PLANNED,
    ENTERING,
    /// Entries have ended, and the list is not published yet.
    REVIEW,
    /// The list is published, and the time of the draw has not come.
    LISTED,
    AWAITING_BEACON,
    DRAWING,
    /// The result is published, and the winners have their orders.
    DRAWN
}
