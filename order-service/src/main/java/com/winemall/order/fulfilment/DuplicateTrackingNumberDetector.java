package com.winemall.order.fulfilment;

import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.queries.OrderListRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Detects a tracking number that belongs to another parcel. That happens when the previous label
/// is scanned again, or the rows of a file have slipped.
final class DuplicateTrackingNumberDetector {

    /// Carriers reuse their numbers after some months.
    private static final Duration LOOKBACK = Duration.ofDays(90);

    private final Map<String, List<Order>> orders = new HashMap<>();

    /// Looks up the orders that were sent under these numbers.
    DuplicateTrackingNumberDetector(
            OrderListRepository list, Collection<String> numbers, Instant now) {
        var plain = numbers.stream().map(TrackingNumbers::normalize).collect(Collectors.toSet());
        for (var order : list.findByTrackingNumbers(plain, now.minus(LOOKBACK))) {
            if (order.handover().shipment() != null) {
                add(order, order.handover().shipment().trackingNumbers());
            }
        }
    }

    /// Adds numbers that an order is about to get.
    void add(Order order, List<String> numbers) {
        numbers.forEach(it ->
                orders.computeIfAbsent(TrackingNumbers.normalize(it), _ -> new ArrayList<>())
                        .add(order));
    }

    /// Returns an order that has one of these numbers, and cannot be in the same parcel. The
    /// numbers that this order has already are not checked again.
    Optional<Order> findConflict(Order order, List<String> numbers) {
        var existing =
                order.handover().shipment() == null
                        ? List.of()
                        : order.handover().shipment().trackingNumbers();
        return numbers.stream()
                .filter(it -> !existing.contains(it))
                .flatMap(it ->
                        orders.getOrDefault(TrackingNumbers.normalize(it), List.of()).stream())
                .filter(other -> !haveSameDestination(order, other))
                .findFirst();
    }

    /// Staff may put a customer's orders for the same address into one parcel.
    private static boolean haveSameDestination(Order one, Order other) {
        return one.customerId().equals(other.customerId())
                && Objects.equals(addressOf(one), addressOf(other));
    }

    private static Fulfilment.@Nullable Address addressOf(Order order) {
        return order.fulfilment() == null ? null : order.fulfilment().address();
    }
}
