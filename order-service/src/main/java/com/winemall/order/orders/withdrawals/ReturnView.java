package com.winemall.order.orders.withdrawals;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.BillItems;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.refunds.Withdrawal.Status;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A return. An order has at most one that awaits bottles, and further requests join it.
///
/// @param id the return ID
/// @param orderId the order ID
/// @param requestedAt when its first line was requested
/// @param dispatched whether the order has left the shop. Only then can the return be received
/// @param parts its lines, grouped by what became of them. The awaited parts come first
/// @param deferred the discount and delivery cost that the shop gives up if the requested lines
///   never arrive, in minor units of the shop's currency
record ReturnView(
        UUID id,
        OrderId orderId,
        Instant requestedAt,
        boolean dispatched,
        List<ReturnPart> parts,
        long deferred) {

    /// @param lines lines of this order, the oldest first
    static List<ReturnView> allOf(Order order, List<Withdrawal> lines) {
        return lines.stream()
                .collect(groupingBy(Withdrawal::returnId, LinkedHashMap::new, toList()))
                .values()
                .stream()
                .map(it -> of(order, it))
                .toList();
    }

    /// @param lines all lines of one return, the oldest first
    static ReturnView of(Order order, List<Withdrawal> lines) {
        record Fate(Status status, boolean refundedInAdvance, @Nullable Instant settledAt) {}
        var items = order.billing().items();
        var parts =
                lines.stream()
                        .sorted(Comparator.comparing(it -> !it.awaitsBottles()))
                        .collect(
                                groupingBy(
                                        it ->
                                                new Fate(
                                                        it.status(),
                                                        it.refundedInAdvance(),
                                                        it.settledAt()),
                                        LinkedHashMap::new,
                                        toList()));
        boolean isRequested = lines.stream().anyMatch(it -> it.status() == Status.REQUESTED);
        return new ReturnView(
                lines.getFirst().returnId(),
                order.id(),
                lines.getFirst().requestedAt(),
                order.status().isDispatched(),
                parts.values().stream().map(it -> ReturnPart.of(items, it)).toList(),
                isRequested ? order.billing().basis().deferred().total() : 0);
    }

    /// Lines of a return that have the same status, and were settled together.
    ///
    /// @param status the status of the lines. `ENDED` means closed without a refund
    /// @param refundedInAdvance whether the units were refunded and have not yet been received
    /// @param settledAt when the lines were refunded or closed
    /// @param items what to show of the lines, with a complete mixed case as one item
    /// @param lines the lines, each with units of one wine
    /// @param deduction the amount withheld from the refund, in minor units of the shop's currency
    /// @param waived the discount and delivery cost that the shop gave up because the units did not
    ///   arrive, in minor units of the shop's currency
    record ReturnPart(
            Status status,
            boolean refundedInAdvance,
            @Nullable Instant settledAt,
            List<ReturnItem> items,
            List<Withdrawal> lines,
            long deduction,
            long waived) {

        private static ReturnPart of(BillItems items, List<Withdrawal> lines) {
            var first = lines.getFirst();
            var units = Withdrawal.unitsOf(lines);
            var before = first.status() == Status.REFUNDED ? items.with(units) : items;
            return new ReturnPart(
                    first.status(),
                    first.refundedInAdvance(),
                    first.settledAt(),
                    ReturnItem.allOf(before.linesAmongKept(units)),
                    lines,
                    lines.stream().mapToLong(Withdrawal::deduction).sum(),
                    lines.stream().mapToLong(Withdrawal::waived).sum());
        }
    }
}
