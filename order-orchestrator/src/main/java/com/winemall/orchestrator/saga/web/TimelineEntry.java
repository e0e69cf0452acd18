package com.winemall.orchestrator.saga.web;

import com.winemall.contracts.CancelReason;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Something that happened to an order.
///
/// @param step the part of the order it is about
/// @param detail what happened, why, and what comes next, in the customer's language
/// @param amount that `detail` names, in minor units. Unlike the order's, it never changes.
/// @param bottles that were reserved
record TimelineEntry(
        Instant at,
        String step,
        Outcome outcome,
        @Nullable CancelReason reason,
        String detail,
        @Nullable Long amount,
        @Nullable Integer bottles) {

    enum Outcome {
        DONE,
        WAITING,
        REFUSED,
        ENDED
    }
}
