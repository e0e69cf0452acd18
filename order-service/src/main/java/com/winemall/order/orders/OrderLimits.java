package com.winemall.order.orders;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.PlaceOrder.Outcome;
import com.winemall.order.orders.UnpaidOrders.Reserver;
import com.winemall.order.orders.UnpaidOrders.Unpaid;
import com.winemall.order.orders.core.Order;
import jakarta.validation.constraints.Min;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.stereotype.Component;
import org.springframework.validation.annotation.Validated;

/// Refuses an order if its customer holds too much stock without paying, or has let too many orders
/// end unpaid. It also refuses a reservation if the customer would be queued for too many units of
/// one product.
@Component
class OrderLimits {

    private final UnpaidOrders unpaidOrders;
    private final ReservationSettings reservations;
    private final UnpaidLimits limits;
    private final Clock clock;

    OrderLimits(
            UnpaidOrders unpaidOrders,
            ReservationSettings reservations,
            UnpaidLimits limits,
            Clock clock) {
        this.unpaidOrders = unpaidOrders;
        this.reservations = reservations;
        this.limits = limits;
        this.clock = clock;
    }

    /// Checks new orders against the limits. Call it in the transaction that places them; other
    /// orders of these customers wait until that transaction ends.
    ///
    /// @return the refused orders
    Map<OrderId, Outcome> refuse(Collection<Order> placed) {
        var reserving = customersOf(placed.stream().filter(OrderLimits::isReservation));
        var limited = limits.areSet() ? customersOf(placed.stream()) : reserving;
        if (limited.isEmpty()) {
            return Map.of();
        }
        // All customers are locked at once, because transactions that lock them in several steps
        // could deadlock.
        unpaidOrders.lock(limited);
        var reserved = new HashMap<>(unpaidOrders.reservedBy(reserving));
        Map<CustomerId, Unpaid> unpaid = new HashMap<>();
        if (limits.areSet()) {
            var since = clock.instant().minus(limits.pause());
            unpaid.putAll(unpaidOrders.of(limited, limits.lapsedOrdersMax(), since));
        }
        Map<OrderId, Outcome> refused = new HashMap<>();
        for (var order : placed) {
            var line = order.lines().getFirst();
            var reserver = new Reserver(order.customerId(), line.productId());
            int units = reserved.getOrDefault(reserver, 0);
            var before = unpaid.getOrDefault(order.customerId(), Unpaid.NOTHING);
            int bottles = before.bottles() + order.units();
            var lapsedAt = before.lapsedAt();
            if (isReservation(order) && units + line.quantity() > reservations.unitsMax()) {
                refused.put(
                        order.id(), new Outcome.TooManyReserved(units, reservations.unitsMax()));
            } else if (lapsedAt != null) {
                refused.put(order.id(), new Outcome.Paused(lapsedAt.plus(limits.pause())));
            } else if (limits.bottlesMax() > 0 && bottles > limits.bottlesMax()) {
                refused.put(
                        order.id(),
                        new Outcome.TooManyUnpaid(before.bottles(), limits.bottlesMax()));
            } else {
                unpaid.put(order.customerId(), new Unpaid(bottles, null));
                if (isReservation(order)) {
                    reserved.put(reserver, units + line.quantity());
                }
            }
        }
        return refused;
    }

    private static Set<CustomerId> customersOf(Stream<Order> orders) {
        return orders.map(Order::customerId).collect(Collectors.toSet());
    }

    private static boolean isReservation(Order order) {
        return order.whenOutOfStock() == WhenOutOfStock.RESERVE;
    }

    /// @param unitsMax the most units of one product that a customer's queued orders can ask for in
    ///   total
    @Validated
    @ConfigurationProperties("winemall.reservations")
    record ReservationSettings(@DefaultValue("12") @Min(1) int unitsMax) {}

    /// How much stock one customer can hold without paying. Orders of limited sales do not count,
    /// because sales have limits of their own.
    ///
    /// @param bottlesMax bottles in all unpaid orders of a customer; 0 for no limit
    /// @param lapsedOrdersMax orders that may end unpaid within `pause`; 0 for no limit
    /// @param pause how long a customer who has reached `lapsedOrdersMax` cannot order, counted
    ///   from the end of the first of these orders
    @Validated
    @ConfigurationProperties("winemall.orders.unpaid")
    record UnpaidLimits(
            @DefaultValue("24") @Min(0) int bottlesMax,
            @DefaultValue("3") @Min(0) int lapsedOrdersMax,
            @DefaultValue("1h") Duration pause) {

        boolean areSet() {
            return bottlesMax > 0 || lapsedOrdersMax > 0;
        }
    }
}
