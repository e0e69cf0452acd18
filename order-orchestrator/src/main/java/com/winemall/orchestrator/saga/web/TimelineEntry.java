package com.winemall.orchestrator.saga.web;

import com.winemall.contracts.CancelReason;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Something that happened to an order.
///
/// @param data the values at that time, under the names that its code lists
/// @param step the part of the order it is about
/// @param detail what happened and why, in the customer's language
/// @param amount that of `data`, in minor units. Unlike the order's, it never changes.
/// @param bottles those of `data`, which were reserved
/// @param superseded true for a shipment that staff have since corrected or withdrawn, whose
///   tracking numbers are wrong; else absent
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
        @Nullable Boolean superseded) {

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

    TimelineEntry because(CancelReason reason) {
        return of(at, code, data, reason, detail);
    }

    TimelineEntry followedBy(String sentence) {
        return of(at, code, data, reason, detail + " " + sentence);
    }

    TimelineEntry asSuperseded() {
        return new TimelineEntry(
                at, code, data, step, outcome, reason, detail, amount, bottles, true);
    }

    boolean namesParcels() {
        return code == TimelineCode.SHIPPED || code == TimelineCode.SHIPMENT_CORRECTED;
    }

    boolean repeats(TimelineEntry other) {
        return code == other.code && data.equals(other.data);
    }

    enum Outcome {
        DONE,
        WAITING,
        REFUSED,
        ENDED
    }
}
