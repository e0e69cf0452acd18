package com.winemall.order.orders.core.pricing;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.OrderItems;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The [OrderItems] of a bill, and the lines that list them in emails.
///
/// @param kept the units of each wine that are not refunded
public record BillItems(Bill bill, OrderItems items, Map<ProductId, Integer> kept) {

    /// An order that has ended keeps its last bill, so only the basis knows what was refunded.
    public static BillItems of(Bill bill, BillingBasis basis) {
        var bought = unitsOf(bill.lines());
        var kept = new HashMap<>(bought);
        if (basis.hasRefundedUnits()) {
            for (var line : basis.lines()) {
                bought.put(line.productId(), line.bought());
                kept.put(line.productId(), line.kept());
            }
        }
        var terms = Objects.requireNonNullElse(basis.priceTerms(), PriceTerms.NONE);
        return new BillItems(bill, OrderItems.of(terms, bought), kept);
    }

    /// Returns the lines of all that was paid for.
    public List<PricedLine> boughtLines() {
        return linesOf(items.bought());
    }

    /// Returns the lines of the units that a bill of this order has.
    public List<PricedLine> linesIn(Bill version) {
        return linesOf(itemsIn(version));
    }

    /// Returns what a bill of this order has of each item.
    public List<OrderItems.Item> itemsIn(Bill version) {
        return items.remaining(unitsOf(version.lines()));
    }

    /// Returns the lines of units that leave a bill of this order.
    public List<PricedLine> linesRemovedFrom(Bill version, List<OrderLine> units) {
        var before = unitsOf(version.lines());
        var after = new HashMap<>(before);
        units.forEach(it -> after.merge(it.productId(), -it.quantity(), Integer::sum));
        return linesOf(items.removed(before, after));
    }

    /// Returns the lines of all that is not refunded.
    public List<PricedLine> keptLines() {
        return linesOf(items.remaining(kept));
    }

    /// Returns the lines of some of the kept units. Those that the order no longer has count as its
    /// last ones.
    public List<PricedLine> linesAmongKept(List<OrderLine> units) {
        var rest = without(units);
        return linesOf(items.removed(rest.with(units).kept, rest.kept));
    }

    /// Returns these items as if the units were refunded.
    public BillItems without(List<OrderLine> units) {
        var rest = new HashMap<>(kept);
        units.forEach(
                it -> rest.merge(it.productId(), it.quantity(), (a, b) -> Math.max(0, a - b)));
        return new BillItems(bill, items, rest);
    }

    /// Returns these items as if refunded units were still kept.
    public BillItems with(List<OrderLine> units) {
        var more = new HashMap<>(kept);
        units.forEach(it -> more.merge(it.productId(), it.quantity(), Integer::sum));
        return new BillItems(bill, items, more);
    }

    /// An order that was lost before it got its prices can still have a refund.
    private List<PricedLine> linesOf(List<OrderItems.Item> parts) {
        return bill.lines().stream().anyMatch(it -> it.title() == null)
                ? List.of()
                : OrderItems.linesOf(parts, wine -> bill.lineOf(wine).priced());
    }

    private static Map<ProductId, Integer> unitsOf(List<LineItem> lines) {
        Map<ProductId, Integer> units = new LinkedHashMap<>();
        lines.forEach(it -> units.merge(it.productId(), it.quantity(), Integer::sum));
        return units;
    }
}
