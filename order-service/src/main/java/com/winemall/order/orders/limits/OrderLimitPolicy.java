package com.winemall.order.orders.limits;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Units;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.PlaceOrder;
import com.winemall.order.orders.PlaceOrder.Outcome;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.limits.UnpaidOrderRepository.CustomerAndProduct;
import com.winemall.order.orders.limits.UnpaidOrderRepository.Unpaid;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.sections.CustomerLimits;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Rejects an order if its customer would hold too much [scarce][UnpaidUnits#scarceBeyond] stock
/// without paying, or has let too many orders end unpaid. It also rejects a backorder if the
/// customer would wait for too many units of one product.
///
/// The limit of unpaid bottles protects the stock from strangers, so it does not apply to what
/// staff order or grant, or to what a ballot awards. The merchant can raise it for a customer.
@Component
public class OrderLimitPolicy {

    /// Offline payments lapse days apart, so the merchant's pause alone would never see two of
    /// them.
    private static final Duration OFFLINE_LAPSE_WINDOW = Duration.ofDays(30);

    private static final Set<OrderOrigin> GRANTED =
            Set.of(OrderOrigin.STAFF, OrderOrigin.ALLOCATION_REQUEST, OrderOrigin.BALLOT);

    private final UnpaidOrderRepository unpaidOrders;
    private final RaisedLimitRepository raisedLimits;
    private final PackSizeRepository packSizes;
    private final CurrentSettings settings;
    private final Clock clock;

    OrderLimitPolicy(
            UnpaidOrderRepository unpaidOrders,
            RaisedLimitRepository raisedLimits,
            PackSizeRepository packSizes,
            CurrentSettings settings,
            Clock clock) {
        this.unpaidOrders = unpaidOrders;
        this.raisedLimits = raisedLimits;
        this.packSizes = packSizes;
        this.settings = settings;
        this.clock = clock;
    }

    /// Returns how many bottles a customer's unpaid orders may have, unless the merchant has raised
    /// that limit. It is 0 if the shop has no limit.
    public int unpaidBottlesMax() {
        return settings.get().limits().bottlesMax();
    }

    /// Checks new orders against the limits. Call it in the transaction that places them; other
    /// orders of these customers wait until that transaction ends.
    ///
    /// @param isByStaff whether staff have decided about an order
    /// @return the rejected orders
    public Map<OrderId, Outcome.Rejection> check(
            List<PlaceOrder> commands, Predicate<Order> isByStaff) {
        var limits = settings.get().limits();
        var limited =
                customersOf(commands, order -> limits.limitUnpaidOrders() || isBackorder(order));
        if (limited.isEmpty()) {
            return Map.of();
        }
        // All customers are locked at once, because transactions that lock them in several steps
        // could deadlock.
        unpaidOrders.lock(limited);
        return rejectionsAmong(commands, isByStaff, limits);
    }

    /// Returns what [#check] would say now about a customer's own order, without a lock.
    public Optional<Outcome.Rejection> preview(PlaceOrder command) {
        return rejectionsAmong(List.of(command), _ -> false, settings.get().limits())
                .values()
                .stream()
                .findAny();
    }

    private Map<OrderId, Outcome.Rejection> rejectionsAmong(
            List<PlaceOrder> commands, Predicate<Order> isByStaff, CustomerLimits limits) {
        var backordered =
                new HashMap<>(
                        unpaidOrders.backorderedBy(
                                customersOf(commands, OrderLimitPolicy::isBackorder)));
        Map<CustomerId, Unpaid> unpaid = new HashMap<>();
        if (limits.limitUnpaidOrders()) {
            var since = clock.instant().minus(limits.pause());
            unpaid.putAll(
                    unpaidOrders.of(
                            customersOf(commands, _ -> true), limits.lapsedOrdersMax(), since));
        }
        Map<OrderId, Outcome.Rejection> rejections = new HashMap<>();
        for (var command : commands) {
            var order = command.order();
            var line = order.lines().getFirst();
            var key = new CustomerAndProduct(order.customerId(), line.productId());
            int units = backordered.getOrDefault(key, 0);
            var before = unpaid.getOrDefault(order.customerId(), Unpaid.NOTHING);
            var lapsedAt = before.lapsedAt();
            var exceeded =
                    isByStaff.test(order)
                            ? Optional.<Outcome.Rejection>empty()
                            : checkBottles(before.units(), order, command.available());
            if (isBackorder(order) && units + line.quantity() > limits.backorderUnitsMax()) {
                rejections.put(
                        order.id(),
                        new Outcome.TooManyBackordered(units, limits.backorderUnitsMax()));
            } else if (lapsedAt != null) {
                rejections.put(order.id(), new Outcome.Paused(lapsedAt.plus(limits.pause())));
            } else if (exceeded.isPresent()) {
                rejections.put(order.id(), exceeded.get());
            } else {
                unpaid.put(
                        order.customerId(),
                        new Unpaid(before.units().plus(UnpaidUnits.of(order)), null));
                if (isBackorder(order)) {
                    backordered.put(key, units + line.quantity());
                }
            }
        }
        return Collections.unmodifiableMap(rejections);
    }

    /// Checks an order whose customer wants to pay at pick-up or by transfer. Only the orders of
    /// sales can exceed the limit of bottles here: they skip [#check], and would hold scarce wine
    /// for days. Call it in the transaction that has locked the order.
    public Optional<Outcome.Rejection> checkOfflinePayment(Order order) {
        var limits = settings.get().limits();
        if (!limits.limitUnpaidOrders()
                || order.offlinePayment() != null
                || order.status() != OrderStatus.NOTPAYED) {
            return Optional.empty();
        }
        var customer = order.customerId();
        unpaidOrders.lock(Set.of(customer));
        var before =
                unpaidOrders.withOfflinePayment(
                        customer,
                        limits.lapsedOrdersMax(),
                        clock.instant().minus(OFFLINE_LAPSE_WINDOW));
        if (before.lapsedAt() != null) {
            return Optional.of(new Outcome.Paused(before.lapsedAt().plus(OFFLINE_LAPSE_WINDOW)));
        }
        return order.terms().saleId() == null || GRANTED.contains(order.terms().origin())
                ? Optional.empty()
                : checkBottles(before.units(), order, Map.of());
    }

    /// A raised limit is looked up only above the shop's limit, so an ordinary order needs no query
    /// for it.
    private Optional<Outcome.Rejection> checkBottles(
            UnpaidUnits before, Order order, Map<ProductId, Integer> available) {
        int ofShop = unpaidBottlesMax();
        var ordered = UnpaidUnits.of(order);
        if (ofShop == 0
                || before.scarceBeyond(new Bottles(ofShop), ordered, available, packSizes::of)
                        .isEmpty()) {
            return Optional.empty();
        }
        var limit =
                new Bottles(
                        raisedLimits
                                .of(order.customerId())
                                .map(it -> Math.max(ofShop, it.bottlesMax()))
                                .orElse(ofShop));
        var scarce = before.scarceBeyond(limit, ordered, available, packSizes::of);
        return scarce.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Outcome.TooManyUnpaid(before.bottles(packSizes::of), limit, scarce));
    }

    /// Returns the most units that an order of one wine could have without this rejection.
    public Units unitsWithin(Outcome.TooManyUnpaid rejection, Order order) {
        var remaining =
                new Bottles(Math.max(0, rejection.limit().count() - rejection.bottles().count()));
        return remaining.toUnits(packSizes.of(order.lines().getFirst().productId()));
    }

    private static Set<CustomerId> customersOf(List<PlaceOrder> commands, Predicate<Order> filter) {
        return commands.stream()
                .map(PlaceOrder::order)
                .filter(filter)
                .map(Order::customerId)
                .collect(Collectors.toSet());
    }

    private static boolean isBackorder(Order order) {
        return order.terms().whenOutOfStock() == WhenOutOfStock.BACKORDER;
    }
}
