package com.winemall.order.orders.core.order;

import com.winemall.contracts.Bottles;
import com.winemall.order.orders.core.Internal;
import com.winemall.order.orders.core.order.OrderRevision.Change;
import com.winemall.order.orders.core.pricing.BillingBasis;
import com.winemall.order.orders.core.pricing.LineItem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A view of an order's billing data: the inputs to its `Bill`, and what happened to its units. Not
/// thread-safe.
public final class BillingState {

    private final Order order;
    private final OrderState state;

    BillingState(Order order, OrderState state) {
        this.order = order;
        this.state = state;
    }

    public BillingBasis basis() {
        return state.basis;
    }

    /// Returns what this cancelled order pays for the delivery of the rest of its box, in minor
    /// units.
    public long keptForBox() {
        return state.keptForBox;
    }

    /// Returns the units that were paid for, or nothing if none of them were refunded.
    public List<LineItem> linesBought() {
        return state.basis.hasRefundedUnits()
                ? order.lines().stream()
                        .map(it -> it.withUnits(state.basis.lineOf(it.productId()).bought()))
                        .filter(it -> it.quantity() > 0)
                        .toList()
                : List.of();
    }

    /// Returns the bottles below which the customer can only cancel the whole order. Bottles that
    /// the shop has taken out go on counting towards the minimum of its offer.
    public int minimumBottlesRemaining() {
        var takenOut =
                Bottles.sum(
                        state.basis.lines(),
                        it ->
                                order.bill()
                                        .lineOf(it.productId())
                                        .withUnits(it.removedByShop())
                                        .bottles());
        return Math.clamp(
                (long) order.minimumBottles() - takenOut.count(), 0, order.bottles().count());
    }

    /// Returns whether units were taken out of the order that are not for sale again.
    public boolean hasWrittenOff() {
        return order.lines().stream().anyMatch(line -> line.writtenOff() > 0);
    }

    /// Returns the units that each line keeps out of the stock, with those that it has written off.
    /// This is null until product-service has settled a part of the order, and only falls.
    public @Nullable List<Integer> unitsKept() {
        return state.unitsKept;
    }

    /// Returns [#unitsKept()] of one of its lines.
    public @Nullable Integer unitsKept(LineItem line) {
        var kept = state.unitsKept;
        return kept == null
                ? null
                : kept.get(order.lines().indexOf(order.bill().lineOf(line.productId())));
    }

    @Internal
    public void setBasis(BillingBasis next) {
        order.revision().edit().basis = next;
    }

    /// Called once product-service has settled all units removed from the order.
    @Internal
    public void countUnitsKept() {
        order.revision().edit(Change.INTERNAL).unitsKept =
                order.lines().stream()
                        .map(it -> it.writtenOff() + (state.status.isEnded() ? 0 : it.quantity()))
                        .toList();
    }

    @Internal
    public void keepForBox(long amount) {
        order.revision().edit().keptForBox = amount;
    }

    @Internal
    public void markRefunded() {
        order.revision().edit().refunded = true;
    }
}
