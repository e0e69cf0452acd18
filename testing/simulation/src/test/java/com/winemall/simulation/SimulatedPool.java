package com.winemall.simulation;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.core.LineItem;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderOrigin;
import com.winemall.order.sales.core.ReleasePools;
import com.winemall.order.sales.core.Sale;
import com.winemall.simulation.SimulatedService.Following;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// What a release can rely on from `libs/first-come`, which has a model and tests of its own: the
/// pool admits no more than it has, stores its admissions some time later, closes by itself, and
/// reports when the last admission is stored.
final class SimulatedPool implements ReleasePools {

    private final SimulatedOrders orders;
    private final SimulatedSale sale;
    private final Map<CustomerId, Integer> notStored = new LinkedHashMap<>();
    private Instant opensAt;
    private Instant closesAt;
    private int quantity;
    private boolean isSettled;
    private int ids;

    SimulatedPool(SimulatedOrders orders, SimulatedSale sale) {
        this.orders = orders;
        this.sale = sale;
    }

    Following enter(CustomerId customer, int units) {
        int taken = sale.unitsInOrders() + notStored.values().stream().mapToInt(it -> it).sum();
        if (opensAt != null
                && !orders.now().isBefore(opensAt)
                && !isClosed()
                && taken + units <= quantity
                && !sale.hasLiveOrder(customer)) {
            notStored.putIfAbsent(customer, units);
        }
        return Following.nothing();
    }

    /// Stores one admission with its order, or settles the pool.
    Following write() {
        if (!notStored.isEmpty()) {
            var customer = notStored.keySet().iterator().next();
            var release = sale.current();
            int units = notStored.remove(customer);
            if (sale.unitsInOrders() + units > quantity) {
                // The pool has shrunk meanwhile, so PostgreSQL refuses the admission.
                return Following.nothing();
            }
            var line = LineItem.ordered(release.plan().productId(), units, null);
            return orders.place(
                    Order.ofSale(
                            new OrderId(new UUID(7, ++ids)),
                            customer,
                            List.of(line),
                            release.terms(OrderOrigin.ADMISSION, WhenOutOfStock.CANCEL),
                            orders.times(),
                            orders.now()));
        }
        if (isClosed() && !isSettled) {
            isSettled = true;
            return sale.change(locked -> locked.closing().admissionsStored());
        }
        return Following.nothing();
    }

    int quantity() {
        return quantity;
    }

    private boolean isClosed() {
        return closesAt != null && !orders.now().isBefore(closesAt);
    }

    @Override
    public void prepare(SaleId release) {}

    @Override
    public void open(Sale release) {
        if (opensAt != null) {
            throw new Violation("the pool was opened twice");
        }
        opensAt = release.opensAt();
        closesAt = release.plan().endsAt();
        quantity = release.plan().quantity();
    }

    @Override
    public void grow(SaleId release, int moreUnits) {
        quantity += moreUnits;
    }

    @Override
    public boolean shrink(SaleId release, int fewerUnits) {
        if (isClosed() || taken(release) > quantity - fewerUnits) {
            return false;
        }
        quantity -= fewerUnits;
        return true;
    }

    @Override
    public boolean cut(SaleId release, int fewerUnits) {
        if (isClosed()) {
            return false;
        }
        quantity -= fewerUnits;
        return true;
    }

    @Override
    public int taken(SaleId release) {
        return sale.unitsInOrders();
    }

    @Override
    public boolean closeAt(SaleId release, Instant end) {
        if (isClosed()) {
            return false;
        }
        closesAt = end;
        return true;
    }

    @Override
    public void close(SaleId release) {
        closesAt = orders.now();
    }

    @Override
    public boolean isPaused(SaleId release) {
        return false;
    }
}
