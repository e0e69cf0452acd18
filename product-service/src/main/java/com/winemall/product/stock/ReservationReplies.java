package com.winemall.product.stock;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.PricedLine;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.reply.StockReply;
import com.winemall.contracts.reply.StockReply.StockAwaited;
import com.winemall.contracts.reply.StockReply.StockRejected;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.product.stock.Hold.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// Builds the reply to a reservation. It is derived from the holds alone, so a repeated command
/// gets the same reply.
final class ReservationReplies {

    private ReservationReplies() {}

    /// @param holds of the order
    static StockReply of(CommandId commandId, OrderId orderId, Collection<Hold> holds) {
        var lines = holds.stream().sorted(Comparator.comparing(Hold::productId)).toList();
        List<Shortage> shortages = new ArrayList<>();
        CancelReason reason = null;
        Instant heldUntil = Instant.MAX;
        for (var hold : lines) {
            switch (hold.state()) {
                case State.Held(var until) -> heldUntil = until;
                case State.Committed(var until, _, _) -> heldUntil = until;
                case State.Expired(var at) -> heldUntil = at;
                case State.Waiting waiting -> {
                    return awaited(hold, waiting);
                }
                case State.Refused(var why, var available) -> {
                    reason = why;
                    if (isShort(hold, why, available)) {
                        shortages.add(
                                new Shortage(
                                        hold.productId(), hold.name(), hold.quantity(), available));
                    }
                }
                // The order has ended. Its stock was released either before or after the
                // reservation.
                case State.Released _, State.Returned _ -> reason = CancelReason.OVERDUE;
            }
        }
        if (reason != null) {
            return new StockRejected(commandId, orderId, reason, shortages);
        }
        var reserved = lines.stream().map(ReservationReplies::pricedLine).toList();
        boolean fromQueue = lines.stream().anyMatch(Hold::fromQueue);
        return new StockReserved(commandId, orderId, reserved, fromQueue, heldUntil);
    }

    /// What has become of a queued order: it has moved up, got its units, or waited too long.
    static StockReply ofQueued(Hold hold) {
        return of(hold.commandId(), hold.orderId(), List.of(hold));
    }

    private static StockReply awaited(Hold hold, State.Waiting waiting) {
        return new StockAwaited(
                hold.commandId(),
                hold.orderId(),
                hold.productId(),
                nameOf(hold),
                waiting.position(),
                waiting.waitUntil());
    }

    private static boolean isShort(Hold hold, CancelReason why, int available) {
        return why == CancelReason.PRODUCT_NOT_FOUND
                ? available == 0
                // After an expired wait the line is always listed as a shortage, even if units
                // arrived at that moment.
                : why == CancelReason.WAIT_EXPIRED || available < hold.quantity();
    }

    private static PricedLine pricedLine(Hold hold) {
        return new PricedLine(hold.productId(), nameOf(hold), hold.unitPrice(), hold.quantity());
    }

    private static String nameOf(Hold hold) {
        var name = hold.name();
        if (name == null) {
            throw new IllegalStateException(hold + " has no product name");
        }
        return name;
    }
}
