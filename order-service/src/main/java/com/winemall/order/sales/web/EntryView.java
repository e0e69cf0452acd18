package com.winemall.order.sales.web;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.order.sales.core.AllocationOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A customer's entry to a sale.
///
/// @param number of the admission, from 1
/// @param receipt signed proof of the admission and its number
/// @param position on the waitlist or the waiting room
/// @param ticket of the waiting room, for the next request
/// @param retryAfter in seconds
/// @param drawAt the time from which repeating the request returns the result of the lottery
/// @param lotReceipt signed proof that the customer has a lot in that draw
/// @param items the wines of the entry, in the offer's order
/// @param acceptsFewer what the customer has chosen, if the entry is a lot
/// @param excluded true if staff have excluded the entry from a ballot, and otherwise absent
/// @param exclusionReason the words of staff; they are deleted when the ballot has ended
record EntryView(
        Outcome outcome,
        @Nullable OrderId orderId,
        @Nullable Long number,
        @Nullable String receipt,
        @Nullable Long position,
        @Nullable String ticket,
        @Nullable Long retryAfter,
        @Nullable Instant drawAt,
        @Nullable String lotReceipt,
        @Nullable List<EntryItem> items,
        @Nullable Boolean acceptsFewer,
        @Nullable Boolean excluded,
        @Nullable String exclusionReason) {

    /// One wine of an entry.
    ///
    /// @param quantity the admitted units, or those that a lot asks for; 0 while the customer only
    ///   waits
    /// @param position on the waitlist of this wine
    /// @param place of the lot in a ballot's draw of this wine, from 1
    /// @param won the units that the lot has won in a ballot
    /// @param lost further units that it has won in the published result, and that the shop no
    ///   longer has; absent for none
    record EntryItem(
            ProductId productId,
            int quantity,
            @Nullable Long position,
            @Nullable Integer place,
            @Nullable Integer won,
            @Nullable Integer lost,
            @Nullable OrderId orderId) {

        static EntryItem of(ProductId wine, int quantity, @Nullable OrderId orderId) {
            return new EntryItem(wine, quantity, null, null, null, null, orderId);
        }
    }

    EntryView with(List<EntryItem> wines, @Nullable Boolean takesFewer) {
        return new EntryView(
                outcome,
                orderId,
                number,
                receipt,
                position,
                ticket,
                retryAfter,
                drawAt,
                lotReceipt,
                wines,
                takesFewer,
                excluded,
                exclusionReason);
    }

    enum Outcome {
        ADMITTED,
        /// The customer is on the waitlist, and waits for a unit to become free.
        WAITING,
        /// The customer is in the waiting room, because too many entries arrived at once.
        QUEUED,
        /// The customer entered before the opening, and waits for the lottery's draw.
        IN_LOTTERY
    }

    static EntryView admitted(OrderId orderId, long number, String receipt) {
        return new EntryView(
                Outcome.ADMITTED,
                orderId,
                number,
                receipt,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    /// Shows an order of an allocation. It has no number and no receipt, because the order of
    /// arrival does not matter in an allocation.
    static EntryView of(AllocationOrder draw) {
        return new EntryView(
                Outcome.ADMITTED,
                draw.orderId(),
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    static EntryView waiting(long position) {
        return new EntryView(
                Outcome.WAITING,
                null,
                null,
                null,
                position,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    static EntryView queued(long position, String ticket, Duration wait) {
        return new EntryView(
                Outcome.QUEUED,
                null,
                null,
                null,
                position,
                ticket,
                wait.toSeconds(),
                null,
                null,
                null,
                null,
                null,
                null);
    }

    static EntryView inLottery(Instant drawAt, String lotReceipt) {
        return new EntryView(
                Outcome.IN_LOTTERY,
                null,
                null,
                null,
                null,
                null,
                null,
                drawAt,
                lotReceipt,
                null,
                null,
                null,
                null);
    }
}
