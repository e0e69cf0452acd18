package com.winemall.order.orders.core.rules;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.order.orders.core.actions.OrderAction;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.pricing.LineSplit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sends free replacements, for example after breakage in transit. A replacement is a separate
/// order that goes through the saga and fulfilment like any other. The payment stays with the
/// original order, so refunds and returns apply to that one.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record ReplacementRules(Order order, OrderBatch batch) {

    /// Places the replacement. It goes to the same address or store as this order.
    ///
    /// @param unclaimed the units of each wine that no order, backorder or sale claims, as far as
    ///   they are known
    public Outcome place(List<OrderLine> lines, Order.Staff by, Map<ProductId, Integer> unclaimed) {
        var refusal = batch.staffActions(order).refusalOf(OrderAction.REPLACE);
        if (refusal.isPresent()) {
            return new Outcome.NotPossible(order, refusal.get().detail());
        }
        var claimed =
                Stream.concat(unsent(), new OpenWithdrawals(order, batch).requestedUnits().stream())
                        .toList();
        var split = LineSplit.of(order.lines(), lines).filter(it -> it.keeps(claimed)).orElse(null);
        if (split == null) {
            return new Outcome.NotPossible(
                    order,
                    "The order does not have that many bottles that are neither being returned nor being replaced");
        }
        for (var line : split.removedUnits()) {
            var units = unclaimed.get(line.productId());
            if (units != null && units < line.quantity()) {
                return new Outcome.OutOfStock(line.productId(), units);
            }
        }
        var replacement = replacement(split.removedUnits(), by);
        batch.place(replacement);
        return new Outcome.Placed(replacement);
    }

    private Order replacement(List<OrderLine> units, Order.Staff by) {
        var lines =
                units.stream()
                        .map(it -> LineItem.agreed(it.productId(), it.quantity(), 0))
                        .toList();
        var id = new OrderId(batch.ids.get());
        return order.replacement(id, lines, by, destination(), batch.settings.times(), batch.now);
    }

    /// If the order's store was removed, the first open one takes its place.
    private @Nullable Fulfilment destination() {
        var id = order.handover().storeId();
        if (id == null) {
            return order.fulfilment();
        }
        var shop = batch.settings.fulfilment();
        return shop.store(id)
                .or(() -> shop.store(null))
                .map(store -> Fulfilment.pickup(store.id()))
                .orElse(null);
    }

    /// Returns the units of this order's replacements that have neither left the shop nor ended.
    private Stream<OrderLine> unsent() {
        return batch.replacements.of(Set.of(order.id())).stream()
                .filter(it -> !it.status().isEnded() && !it.status().isDispatched())
                .flatMap(ReplacementRules::unitsOf);
    }

    private static Stream<OrderLine> unitsOf(Order order) {
        return order.bill().remainingLines().stream().map(LineItem::toOrderLine);
    }

    public sealed interface Outcome {

        record Placed(Order replacement) implements Outcome {}

        record OutOfStock(ProductId wine, int available) implements Outcome {}

        record NotPossible(Order order, String detail) implements Outcome {}
    }
}
