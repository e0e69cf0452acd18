package com.winemall.product.stock.core;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.reply.StockReply;
import com.winemall.product.stock.core.Hold.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Gives free units to backorders and to planned sales, first come, first served.
final class BackorderQueue {

    private final Shortages shortages;
    private final Instant now;
    private final OrderHolds holds;
    private final Earmarks earmarks;
    private final List<StockReply> announcements = new ArrayList<>();

    BackorderQueue(Shortages shortages, Instant now, OrderHolds holds, Earmarks earmarks) {
        this.shortages = shortages;
        this.earmarks = earmarks;
        this.now = now;
        this.holds = holds;
    }

    /// Paid orders that are short come before the backorders. Stops at the first order that needs
    /// more units than are free.
    void serve(Stock stock) {
        shortages.settle(stock);
        for (var head = stock.head(); head != null; head = stock.head()) {
            if (!(head.state() instanceof State.Backordered backordered)) {
                throw new IllegalStateException(
                        head + " is in the backorder queue, but not BACKORDERED");
            }
            earmarks.fill(stock, backordered.sequence());
            boolean isExpired = !now.isBefore(backordered.waitUntil());
            if (!isExpired && head.quantity() > stock.free()) {
                return;
            }
            stock.removeBackorder(head);
            Hold next;
            if (isExpired) {
                next = head.to(new State.Rejected(CancelReason.WAIT_EXPIRED, stock.free()));
            } else {
                stock.holdForBackorder(head.quantity());
                next = head.served(stock);
            }
            holds.put(next);
            announcements.add(ReservationReplies.ofBackorder(next, stock));
        }
        // The other sales get units only when no backorder waits, because backorders that are not
        // loaded may have come before them.
        if (stock.waiting() == 0) {
            earmarks.fill(stock, Long.MAX_VALUE);
        }
    }

    List<StockReply> announcements() {
        return announcements;
    }
}
