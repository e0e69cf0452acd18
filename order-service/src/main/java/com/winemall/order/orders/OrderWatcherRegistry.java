package com.winemall.order.orders;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.storage.OrderRepository;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/// Requests on this instance that wait for a change of an order.
@Component
public class OrderWatcherRegistry implements OrderChangeListener {

    private final OrderRepository orders;
    private final ResponseTimeoutPolicy timeouts;
    private final Map<OrderId, Set<Watch>> watchesByOrder = new ConcurrentHashMap<>();

    OrderWatcherRegistry(OrderRepository orders, ResponseTimeoutPolicy timeouts) {
        this.orders = orders;
        this.timeouts = timeouts;
    }

    /// Watches for the saga's decision. Call it before the order is placed, so that the decision
    /// cannot be missed.
    public Watch watch(OrderId id) {
        return watch(id, order -> order.status() != OrderStatus.PENDING);
    }

    /// Watches for a newer version of the order that matches the predicate. Older versions are
    /// ignored, because their notifications may still arrive.
    ///
    /// @param current the current state of the order
    public Watch watch(Order current, Predicate<Order> awaited) {
        return watch(
                current.id(), order -> order.version() > current.version() && awaited.test(order));
    }

    /// Waits for a newer version of the order that matches the predicate. It returns at once if
    /// such a version is already stored.
    public void await(Order current, Predicate<Order> awaited, Duration atMost) {
        try (var watch = watch(current, awaited)) {
            recheck(current.id());
            watch.await(atMost, current);
        }
    }

    /// Waits as long as for a payment, and returns the order as it is stored then.
    public Order awaitAndReload(Order current, Predicate<Order> awaited) {
        await(current, awaited, timeouts.payment());
        return orders.find(current.id()).orElseThrow();
    }

    private Watch watch(OrderId id, Predicate<Order> awaited) {
        var watch = new Watch(id, awaited);
        watchesByOrder.compute(
                id,
                (_, others) -> {
                    Set<Watch> all = others == null ? new HashSet<>() : others;
                    all.add(watch);
                    return all;
                });
        return watch;
    }

    @Override
    public void changed(List<Order> changed) {
        changed.forEach(this::completeWatches);
    }

    private void completeWatches(Order order) {
        watchesByOrder.computeIfPresent(
                order.id(),
                (_, watches) -> {
                    watches.forEach(watch -> watch.completeIfMatching(order));
                    return watches;
                });
    }

    @Override
    public void changedOnOtherInstance(OrderId id, CustomerId customer, long version) {
        recheck(id);
    }

    private void recheck(OrderId id) {
        if (watchesByOrder.containsKey(id)) {
            orders.find(id).ifPresent(this::completeWatches);
        }
    }

    @Override
    public void resync() {
        watchesByOrder.keySet().forEach(this::recheck);
    }

    /// One request's watch.
    public final class Watch implements AutoCloseable {

        private final OrderId id;
        private final Predicate<Order> awaited;
        private final CompletableFuture<Order> future = new CompletableFuture<>();

        private Watch(OrderId id, Predicate<Order> awaited) {
            this.id = id;
            this.awaited = awaited;
        }

        private void completeIfMatching(Order order) {
            if (awaited.test(order)) {
                future.complete(order);
            }
        }

        /// @param otherwise the fallback returned on timeout
        public Order await(Duration atMost, Order otherwise) {
            return future.completeOnTimeout(otherwise, atMost.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }

        @Override
        public void close() {
            watchesByOrder.computeIfPresent(
                    id,
                    (_, watches) -> {
                        watches.remove(this);
                        return watches.isEmpty() ? null : watches;
                    });
        }
    }
}
