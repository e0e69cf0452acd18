package com.winemall.simulation;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The outcomes that other services receive. Duplicates count once.
final class ReceivedOutcomes {

    private final Map<OrderId, Set<CancelReason>> canceled = new HashMap<>();
    private final Map<OrderId, Set<Long>> paid = new HashMap<>();
    private final Map<OrderId, Set<Long>> refunded = new HashMap<>();

    private final Set<OrderId> discounted = new HashSet<>();

    void receive(Message message) {
        switch (message) {
            case OrderCanceled it -> add(canceled, it.orderId(), it.reason());
            case OrderCompleted it when it.discount() > 0 -> discounted.add(it.orderId());
            case OrderPaid it -> add(paid, it.orderId(), it.version());
            case OrderRefunded it -> add(refunded, it.orderId(), it.version());
            default -> {}
        }
    }

    Set<CancelReason> reasonsOf(OrderId order) {
        return canceled.getOrDefault(order, Set.of());
    }

    boolean hasDiscount(OrderId order) {
        return discounted.contains(order);
    }

    int timesPaid(OrderId order) {
        return paid.getOrDefault(order, Set.of()).size();
    }

    int timesRefunded(OrderId order) {
        return refunded.getOrDefault(order, Set.of()).size();
    }

    private static <T> void add(Map<OrderId, Set<T>> facts, OrderId order, T fact) {
        facts.computeIfAbsent(order, _ -> new HashSet<>()).add(fact);
    }
}
