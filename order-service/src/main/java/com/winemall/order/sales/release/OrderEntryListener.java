package com.winemall.order.sales.release;

import com.winemall.firstcome.admission.AdmissionSettlementService;
import com.winemall.order.orders.OrderBatchListener;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.rules.OrderBatch;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Updates the admission or the allocation request behind an order when the order is paid, reduced
/// or undone. An admission's reference is the order's id.
@Component
class OrderEntryListener implements OrderBatchListener {

    private final AdmissionSettlementService admissions;
    private final AllocationRequestRepository requests;

    OrderEntryListener(
            AdmissionSettlementService admissions, AllocationRequestRepository requests) {
        this.admissions = admissions;
        this.requests = requests;
    }

    @Override
    public void stored(OrderBatch batch) {
        var sold = references(batch.paid(), _ -> true);
        if (!sold.isEmpty()) {
            admissions.sell(sold, "paid");
        }
        reduce(batch.partlyRestocked());
        var undone = batch.compensated();
        release(undone, order -> order.status() == OrderStatus.TIMEOUT, "timedOut");
        release(undone, order -> order.status() != OrderStatus.TIMEOUT, "cancelled");
        var notGranted =
                undone.stream()
                        .filter(order ->
                                order.terms().origin() == OrderOrigin.ALLOCATION_REQUEST
                                        && order.wasRejected())
                        .map(Order::id)
                        .toList();
        if (!notGranted.isEmpty()) {
            requests.reopen(notGranted);
        }
    }

    private void reduce(Collection<Order> orders) {
        Map<UUID, Map<UUID, Integer>> unitsByOrder = new HashMap<>();
        for (var order : orders) {
            if (order.terms().saleId() != null) {
                unitsByOrder.put(order.id().value(), unitsKept(order));
            }
        }
        if (!unitsByOrder.isEmpty()) {
            admissions.reduce(unitsByOrder);
        }
    }

    private static Map<UUID, Integer> unitsKept(Order order) {
        return order.lines().stream()
                .collect(
                        Collectors.toMap(
                                line ->
                                        Objects.requireNonNull(order.placement().itemOf(line))
                                                .value(),
                                line -> Objects.requireNonNull(order.billing().unitsKept(line))));
    }

    /// An order that has written off units keeps its admission, which is reduced to these units.
    private void release(Collection<Order> undone, Predicate<Order> filter, String code) {
        var released = references(undone, filter.and(order -> !order.billing().hasWrittenOff()));
        if (!released.isEmpty()) {
            admissions.release(released, code);
        }
    }

    private static List<UUID> references(Collection<Order> orders, Predicate<Order> filter) {
        return orders.stream()
                .filter(order -> order.terms().saleId() != null)
                .filter(filter)
                .map(order -> order.id().value())
                .toList();
    }
}
