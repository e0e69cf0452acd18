package com.winemall.order.sales.web;

import com.winemall.contracts.OrderId;
import com.winemall.order.sales.core.Draw;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A customer's entry in a sale event.
///
/// @param number of the admission, from 1
/// @param receipt signed proof of the admission and its number
/// @param position in the queue or the waiting room
/// @param ticket of the waiting room, for the next request
/// @param retryAfter in seconds
/// @param drawAt from when on the same request gets the result of the lottery
record EntryView(
        Outcome outcome,
        @Nullable OrderId orderId,
        @Nullable Long number,
        @Nullable String receipt,
        @Nullable Long position,
        @Nullable String ticket,
        @Nullable Long retryAfter,
        @Nullable Instant drawAt) {

    enum Outcome {
        ADMITTED,
        /// Queued for a unit that becomes free.
        WAITING,
        /// In the waiting room, because of too many requests at once.
        QUEUED,
        /// Entered before the opening, and waits for the draw.
        IN_LOTTERY
    }

    static EntryView admitted(OrderId orderId, long number, String receipt) {
        return new EntryView(Outcome.ADMITTED, orderId, number, receipt, null, null, null, null);
    }

    /// An order of an allocation, which has no order of arrival to prove.
    static EntryView of(Draw draw) {
        return new EntryView(Outcome.ADMITTED, draw.orderId(), null, null, null, null, null, null);
    }

    static EntryView waiting(long position) {
        return new EntryView(Outcome.WAITING, null, null, null, position, null, null, null);
    }

    static EntryView queued(long position, String ticket, Duration wait) {
        return new EntryView(
                Outcome.QUEUED, null, null, null, position, ticket, wait.toSeconds(), null);
    }

    static EntryView inLottery(Instant drawAt) {
        return new EntryView(Outcome.IN_LOTTERY, null, null, null, null, null, null, drawAt);
    }
}
