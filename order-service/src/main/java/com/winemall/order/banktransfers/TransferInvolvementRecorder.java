package com.winemall.order.banktransfers;

import com.winemall.contracts.OrderId;
import com.winemall.order.banktransfers.BankTransfer.State;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.queries.OrderListRepository;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.starter.involvement.StaffInvolvement;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Reports the orders that a stored transfer is matched to or names (ADR 92). A full payment counts
/// only from the order's deadline, so it marks no order that is paid in time.
@Component
class TransferInvolvementRecorder {

    private final OrderListRepository list;
    private final OrderRepository orders;
    private final StaffInvolvement involvement;
    private final Clock clock;

    TransferInvolvementRecorder(
            OrderListRepository list,
            OrderRepository orders,
            StaffInvolvement involvement,
            Clock clock) {
        this.list = list;
        this.orders = orders;
        this.involvement = involvement;
        this.clock = clock;
    }

    void stored(Collection<BankTransfer> transfers) {
        var now = clock.instant();
        var matched = matchedOrders(transfers);
        Map<UUID, Instant> times = new HashMap<>();
        Set<String> numbers = new HashSet<>();
        for (var transfer : transfers) {
            var match = transfer.match();
            var order = match == null ? null : matched.get(match.orderId());
            boolean pays = order != null && paysInFull(transfer, order);
            if (order != null) {
                var deadline = order.deadline().paymentDueAt();
                var from = pays && deadline != null && deadline.isAfter(now) ? deadline : now;
                times.merge(order.id().value(), from, (a, b) -> a.isBefore(b) ? a : b);
            }
            if (!pays && !transfer.orderNumbers().isEmpty()) {
                numbers.addAll(List.of(transfer.orderNumbers().split(" ")));
            }
        }
        if (!numbers.isEmpty()) {
            list.findIdsByIdOrNumber(numbers)
                    .values()
                    .forEach(ids -> ids.forEach(it -> times.put(it.value(), now)));
        }
        involvement.report(times);
    }

    private Map<OrderId, Order> matchedOrders(Collection<BankTransfer> transfers) {
        var ids =
                transfers.stream()
                        .flatMap(it -> Stream.ofNullable(it.match()))
                        .map(it -> it.orderId())
                        .collect(Collectors.toSet());
        return ids.isEmpty()
                ? Map.of()
                : orders.findAll(ids).stream().collect(Collectors.toMap(Order::id, it -> it));
    }

    private static boolean paysInFull(BankTransfer transfer, Order order) {
        return (transfer.state() == State.MATCHED || transfer.state() == State.RECORDED)
                && transfer.line().amount() >= order.total();
    }
}
