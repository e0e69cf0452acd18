package com.winemall.orchestrator.saga.web;

import com.winemall.contracts.CancelReason;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An event in an order's timeline.
///
/// @param at when the event occurred
/// @param code the event type
/// @param data the values at the time of the event; the keys depend on `code`
/// @param step the order processing step that the event belongs to
/// @param outcome the step's outcome
/// @param reason the cancellation reason, if any
/// @param detail what happened and why, in the customer's language
/// @param amount the amount from `data`, in minor units of the shop's currency. Unlike the order
///   total, it never changes
/// @param bottles the number of bottles reserved, from `data`
/// @param superseded true for a shipment that staff later corrected or withdrew, whose tracking
///   numbers are obsolete; otherwise absent
@RecordBuilder
record TimelineEntry(
        Instant at,
        TimelineCode code,
        Map<String, Object> data,
        String step,
        Outcome outcome,
        @Nullable CancelReason reason,
        String detail,
        @Nullable Long amount,
        @Nullable Integer bottles,
        @Nullable Boolean superseded)
        implements TimelineEntryBuilder.With {

    static TimelineEntry of(
            Instant at,
            TimelineCode code,
            Map<String, Object> data,
            @Nullable CancelReason reason,
            String detail) {
        return new TimelineEntry(
                at,
                code,
                data,
                code.step,
                code.outcome,
                reason,
                detail,
                (Long) data.get("amount"),
                (Integer) data.get("bottles"),
                null);
    }

    TimelineEntry followedBy(String sentence) {
        return of(at, code, data, reason, detail + " " + sentence);
    }

    TimelineEntry asSuperseded() {
        return withSuperseded(true);
    }

    boolean hasTrackingNumbers() {
        return code == TimelineCode.SHIPPED || code == TimelineCode.SHIPMENT_CORRECTED;
    }

    boolean isDuplicateOf(TimelineEntry other) {
        return code == other.code && data.equals(other.data);
    }

    enum Outcome {
        DONE,
        WAITING,
        REJECTED,
        ENDED
    }
}
