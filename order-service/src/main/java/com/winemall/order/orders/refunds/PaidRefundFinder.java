package com.winemall.order.orders.refunds;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.refunds.RefundState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Finds the refunds that the shop has paid for orders that were paid offline: those that staff
/// have settled, and the repayments by transfer.
@Component
public class PaidRefundFinder {

    private final RefundRepository refunds;

    PaidRefundFinder(RefundRepository refunds) {
        this.refunds = refunds;
    }

    public Map<OrderId, List<PaidRefund>> of(List<Order> orders) {
        var settled =
                refunds.of(orders.stream().map(Order::id).collect(Collectors.toSet())).stream()
                        .filter(it -> it.state() == RefundState.SETTLED)
                        .map(it -> new PaidRefund(it.id(), it.orderId(), it.amount(), it.since()));
        return Stream.concat(settled, orders.stream().flatMap(PaidRefundFinder::repaymentsOf))
                .collect(Collectors.groupingBy(PaidRefund::orderId));
    }

    private static Stream<PaidRefund> repaymentsOf(Order order) {
        return Objects.requireNonNull(order.offlinePayment()).entries().stream()
                .filter(it -> it.kind() == MoneyEntry.Kind.REPAID && it.withdrawnAt() == null)
                .filter(it -> it.means() == MoneyEntry.Means.TRANSFER)
                .map(it -> new PaidRefund(it.id(), order.id(), it.amount(), it.at()));
    }

    /// @param at when staff recorded the refund as paid
    public record PaidRefund(UUID id, OrderId orderId, long amount, Instant at) {}
}
