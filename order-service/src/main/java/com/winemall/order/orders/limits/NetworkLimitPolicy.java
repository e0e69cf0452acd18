package com.winemall.order.orders.limits;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.order.orders.PlaceOrder;
import com.winemall.order.orders.PlaceOrder.Outcome;
import com.winemall.order.orders.core.order.Order;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.sections.CustomerLimits;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Limits what the unconfirmed customers of one client network can hold together without paying.
/// Anyone can create guests and unconfirmed accounts, so [OrderLimitPolicy] alone would not stop
/// one person (ADR 113). An office or a mobile carrier shares a network, so these limits are wider.
@Component
public class NetworkLimitPolicy {

    /// A network may have the unpaid bottles and the lapsed orders of this many customers.
    static final int CUSTOMERS_PER_NETWORK = 3;

    /// The maximum number of a network's unpaid orders with the same promo code.
    static final int UNPAID_PROMO_CODE_USES_MAX = 3;

    private final UnpaidOrderRepository unpaidOrders;
    private final PackSizeRepository packSizes;
    private final CurrentSettings settings;
    private final Clock clock;

    NetworkLimitPolicy(
            UnpaidOrderRepository unpaidOrders,
            PackSizeRepository packSizes,
            CurrentSettings settings,
            Clock clock) {
        this.unpaidOrders = unpaidOrders;
        this.packSizes = packSizes;
        this.settings = settings;
        this.clock = clock;
    }

    /// Checks new orders, and records the networks of those that pass. Call it in the transaction
    /// that places them, after [OrderLimitPolicy#check]: customers are locked before networks.
    ///
    /// @return the rejected orders
    public Map<OrderId, Outcome> admit(List<PlaceOrder> commands) {
        var limits = settings.get().limits();
        Map<String, List<PlaceOrder>> byNetwork = new HashMap<>();
        for (var command : commands) {
            if (command.network() != null && limits.limitUnpaidOrders()) {
                byNetwork.computeIfAbsent(command.network(), _ -> new ArrayList<>()).add(command);
            }
        }
        if (byNetwork.isEmpty()) {
            return new HashMap<>();
        }
        unpaidOrders.lockNetworks(byNetwork.keySet());
        Map<OrderId, Outcome> rejections = new HashMap<>();
        byNetwork.forEach((network, orders) -> {
            var admitted = withinLimits(network, orders, limits);
            unpaidOrders.addToNetwork(network, admitted);
            orders.stream()
                    .map(PlaceOrder::order)
                    .filter(order -> !admitted.contains(order))
                    .forEach(
                            order -> rejections.put(order.id(), new Outcome.NetworkLimitReached()));
        });
        return rejections;
    }

    /// Returns what [#admit] would say now about an order, without a lock and without recording it.
    public Optional<Outcome.Rejection> preview(PlaceOrder command) {
        var limits = settings.get().limits();
        var network = command.network();
        return network != null
                        && limits.limitUnpaidOrders()
                        && withinLimits(network, List.of(command), limits).isEmpty()
                ? Optional.of(new Outcome.NetworkLimitReached())
                : Optional.empty();
    }

    private List<Order> withinLimits(
            String network, List<PlaceOrder> commands, CustomerLimits limits) {
        var unpaid =
                unpaidOrders.ofNetwork(
                        network,
                        CUSTOMERS_PER_NETWORK * limits.lapsedOrdersMax(),
                        clock.instant().minus(limits.pause()));
        if (unpaid.lapsedAt() != null) {
            return new ArrayList<>();
        }
        var bottlesMax = new Bottles(CUSTOMERS_PER_NETWORK * limits.bottlesMax());
        var units = unpaid.units();
        var codes = new ArrayList<>(unpaidOrders.unpaidPromoCodesOfNetwork(network));
        List<Order> admitted = new ArrayList<>();
        for (var command : commands) {
            var order = command.order();
            var ordered = UnpaidUnits.of(order);
            var code = order.checkout().promoCode();
            boolean hasTooManyBottles =
                    limits.bottlesMax() > 0
                            && !units.scarceBeyond(
                                            bottlesMax, ordered, command.available(), packSizes::of)
                                    .isEmpty();
            if (!hasTooManyBottles
                    && (code == null || usesOf(code, codes) < UNPAID_PROMO_CODE_USES_MAX)) {
                admitted.add(order);
                units = units.plus(ordered);
                Optional.ofNullable(code).ifPresent(codes::add);
            }
        }
        return admitted;
    }

    /// Compares codes as coupon-service does, ignoring case and surrounding whitespace.
    private static long usesOf(PromoCode code, List<PromoCode> among) {
        return among.stream()
                .map(it -> it.value().strip().toUpperCase(Locale.ROOT))
                .filter(code.value().strip().toUpperCase(Locale.ROOT)::equals)
                .count();
    }
}
