package com.winemall.product.stock.core;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.reply.StockReply;
import com.winemall.contracts.reply.StockReply.StockBackordered;
import com.winemall.contracts.reply.StockReply.StockRejected;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.contracts.reply.StockReply.StockSoldAtPos;
import com.winemall.product.stock.core.Hold.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Builds the reply to a reservation. It is derived from the holds, so a duplicate command gets the
/// same reply.
public final class ReservationReplies {

    private ReservationReplies() {}

    /// @param holds the order's holds
    /// @param stocks the stock of their products, for the pack sizes
    static StockReply of(
            CommandId commandId,
            OrderId orderId,
            Collection<Hold> holds,
            Map<ProductId, Stock> stocks) {
        var lines = holds.stream().sorted(Comparator.comparing(Hold::productId)).toList();
        List<Shortage> shortages = new ArrayList<>();
        CancelReason reason = null;

        for (var hold : lines) {
            switch (hold.state()) {
                case State.Held _, State.Committed _ -> {}
                case State.SoldAtPos _ -> {
                    return new StockSoldAtPos(commandId, orderId);
                }
                case State.Backordered backordered -> {
                    return backorderedReply(hold, backordered);
                }
                case State.Rejected(var rejectionReason, var available) -> {
                    reason = rejectionReason;
                    if (isShort(hold, rejectionReason, available)) {
                        shortages.add(shortage(hold, available));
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
        var reserved =
                lines.stream().map(it -> pricedLine(it, stocks.get(it.productId()))).toList();
        boolean isBackorder = lines.stream().anyMatch(Hold::isBackorder);
        return new StockReserved(commandId, orderId, reserved, isBackorder, null);
    }

    /// The reply for a backorder that has moved up.
    public static StockReply ofPosition(Hold hold) {
        return of(hold.commandId(), hold.orderId(), List.of(hold), Map.of());
    }

    /// Returns a backorder's outcome: it has got its units, or waited too long.
    static StockReply ofBackorder(Hold hold, Stock stock) {
        return of(hold.commandId(), hold.orderId(), List.of(hold), Map.of(hold.productId(), stock));
    }

    private static StockReply backorderedReply(Hold hold, State.Backordered backordered) {
        return new StockBackordered(
                hold.commandId(),
                hold.orderId(),
                hold.productId(),
                titleOf(hold),
                backordered.position(),
                backordered.waitUntil());
    }

    private static boolean isShort(Hold hold, CancelReason rejectionReason, int available) {
        if (rejectionReason == CancelReason.PRODUCT_NOT_FOUND) {
            return available == 0;
        }
        // After an expired wait the line is listed even if units arrived at that moment.
        return rejectionReason == CancelReason.WAIT_EXPIRED || available < hold.quantity();
    }

    private static Shortage shortage(Hold hold, int available) {
        return new Shortage(hold.productId(), hold.title(), hold.quantity(), available);
    }

    private static PricedLine pricedLine(Hold hold, @Nullable Stock stock) {
        Integer packSize = stock == null || stock.packSize() == 1 ? null : stock.packSize();
        var title = titleOf(hold);
        return new PricedLine(hold.productId(), title, hold.unitPrice(), hold.quantity(), packSize);
    }

    private static LocalizedText titleOf(Hold hold) {
        var title = hold.title();
        if (title == null) {
            throw new IllegalStateException(hold + " has no product name");
        }
        return title;
    }
}
