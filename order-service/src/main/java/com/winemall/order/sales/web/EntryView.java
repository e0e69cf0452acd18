package com.winemall.order.sales.web;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.order.orders.web.ActionView;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.ballot.BallotEntry;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A customer's entry in a sale.
///
/// @param outcome the entry status. `ADMITTED`: an order was placed. `WAITLISTED`: on the waitlist.
///   `QUEUED`: in the entry queue. `IN_LOTTERY`: awaiting the draw
/// @param orderId the order ID, once admitted
/// @param number the admission sequence number, starting at 1
/// @param receipt the signed proof of the admission and its number
/// @param position the position on the waitlist or in the entry queue
/// @param ticket the entry queue ticket, to send in the `Queue-Ticket` header when retrying
/// @param retryAfter the delay before retrying, in seconds
/// @param drawAt the time from which a retry returns the lottery result
/// @param lotReceipt the signed proof of entry in the draw
/// @param items the entry's wines, in sale item order
/// @param acceptsFewer whether the customer accepts fewer units; draw entries only
/// @param excluded true if staff excluded the entry from a ballot; otherwise absent
/// @param exclusionReason the reason given by staff; deleted when the ballot ends
/// @param actions what the caller can do now. The response to a new entry has only `leave`, and
///   only in a release
@RecordBuilder
public record EntryView(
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
        @Nullable String exclusionReason,
        @Nullable EntryActions actions)
        implements EntryViewBuilder.With {

    /// One wine in a sale entry.
    ///
    /// @param productId the product ID
    /// @param quantity the units admitted, or requested in a draw; 0 if the customer is only on the
    ///   waitlist
    /// @param position the position on this wine's waitlist
    /// @param place the position in the ballot draw for this wine, starting at 1
    /// @param won the units won in the ballot
    /// @param lost the additional units won in the published result that the shop can no longer
    ///   supply; absent if there are none
    /// @param orderId the ID of the order for this wine, if any
    public record EntryItem(
            ProductId productId,
            int quantity,
            @Nullable Long position,
            @Nullable Integer place,
            @Nullable Integer won,
            @Nullable Integer lost,
            @Nullable OrderId orderId) {

        public static EntryItem of(ProductId wine, int quantity, @Nullable OrderId orderId) {
            return new EntryItem(wine, quantity, null, null, null, null, orderId);
        }

        public static EntryItem inRelease(
                ProductId wine, int quantity, @Nullable Long position, @Nullable OrderId orderId) {
            return new EntryItem(wine, quantity, position, null, null, null, orderId);
        }
    }

    public enum Outcome {
        ADMITTED,
        /// The customer is on the waitlist, and waits for a unit to become free.
        WAITLISTED,
        /// The customer is in the entry queue, because too many entries arrived at once.
        QUEUED,
        /// The customer entered before the opening, and waits for the lottery's draw.
        IN_LOTTERY
    }

    /// Adds whether the customer can leave.
    public EntryView withLeave(ActionView leave) {
        return withActions(new EntryActions(null, leave));
    }

    /// Adds whether the customer can enter again, after [#withLeave].
    public EntryView withOrder(ActionView order) {
        return withActions(new EntryActions(order, Objects.requireNonNull(actions).leave()));
    }

    /// Returns the number of wines on whose waitlists the customer is.
    public long waitlistCount() {
        return items == null ? 0 : items.stream().filter(it -> it.position() != null).count();
    }

    public static EntryView admitted(OrderId orderId, long number, String receipt) {
        return of(Outcome.ADMITTED).orderId(orderId).number(number).receipt(receipt).build();
    }

    /// Shows an order of an allocation. It has no number and no receipt, because the order of
    /// arrival does not matter in an allocation.
    public static EntryView inAllocation(AllocationOrder draw) {
        return of(Outcome.ADMITTED).orderId(draw.orderId()).build();
    }

    public static EntryView waitlisted(long position) {
        return of(Outcome.WAITLISTED).position(position).build();
    }

    public static EntryView queued(long position, String ticket, Duration wait) {
        return of(Outcome.QUEUED)
                .position(position)
                .ticket(ticket)
                .retryAfter(wait.toSeconds())
                .build();
    }

    public static EntryView inBallot(
            Outcome outcome,
            @Nullable OrderId orderId,
            BallotEntry entry,
            List<EntryItem> items,
            Instant drawAt,
            String lotReceipt) {
        var exclusion = entry.exclusion();
        return of(outcome)
                .orderId(orderId)
                .drawAt(drawAt)
                .lotReceipt(lotReceipt)
                .items(items)
                .acceptsFewer(entry.acceptsFewer())
                .excluded(exclusion == null ? null : Boolean.TRUE)
                .exclusionReason(exclusion == null ? null : exclusion.reason())
                .build();
    }

    public static EntryView inLottery(Instant drawAt, String lotReceipt, boolean acceptsFewer) {
        return of(Outcome.IN_LOTTERY)
                .drawAt(drawAt)
                .lotReceipt(lotReceipt)
                .acceptsFewer(acceptsFewer)
                .build();
    }

    private static EntryViewBuilder of(Outcome outcome) {
        return new EntryView(
                        outcome, null, null, null, null, null, null, null, null, null, null, null,
                        null, null)
                .with();
    }
}
