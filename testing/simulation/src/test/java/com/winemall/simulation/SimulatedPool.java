package com.winemall.simulation;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.sales.core.sale.ReleasePoolService;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.simulation.SimulatedService.Following;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/// What a release can rely on from `libs/first-come`, which has a model and tests of its own: the
/// pool admits no more than it has, stores its admissions some time later, closes by itself, and
/// reports when the last admission is stored.
final class SimulatedPool implements ReleasePoolService {

    private final SimulatedOrders orders;
    private final SimulatedSale sale;
    private final Map<CustomerId, Map<SaleId, Integer>> notStored = new LinkedHashMap<>();
    private final Map<SaleId, Integer> quantities = new HashMap<>();
    private final Set<SaleId> closedItems = new HashSet<>();
    private Instant opensAt;
    private Instant closesAt;
    private final Set<SaleId> settledItems = new HashSet<>();
    private int ids;

    SimulatedPool(SimulatedOrders orders, SimulatedSale sale) {
        this.orders = orders;
        this.sale = sale;
    }

    /// @param requested units by the id of their item
    Following enter(CustomerId customer, Map<SaleId, Integer> requested, boolean acceptsFewer) {
        Map<SaleId, Integer> admitted = new TreeMap<>(requested);
        admitted.replaceAll((item, units) ->
                sale.item(item).hasLiveOrder(customer) ? 0 : Math.min(units, free(item)));
        admitted.values().removeIf(units -> units <= 0);
        if (!admitted.isEmpty()
                && !orders.now().isBefore(opensAt)
                && (acceptsFewer || admitted.equals(requested))) {
            notStored.putIfAbsent(customer, admitted);
        }
        return Following.nothing();
    }

    private int free(SaleId item) {
        int inFlight = notStored.values().stream().mapToInt(it -> it.getOrDefault(item, 0)).sum();
        return isClosed(item) ? 0 : quantity(item) - takenUnits(item) - inFlight;
    }

    /// Stores one admission with its order, or settles a closed item.
    Following write() {
        if (!notStored.isEmpty()) {
            var customer = notStored.keySet().iterator().next();
            var release = sale.current();
            var units = notStored.remove(customer);
            if (units.keySet().stream()
                    .anyMatch(it -> takenUnits(it) + units.get(it) > quantity(it))) {
                // The pool has shrunk meanwhile, so PostgreSQL rejects the admission.
                return Following.nothing();
            }
            var lines =
                    units.keySet().stream()
                            .map(it -> sale.item(it).current().line(units.get(it)))
                            .toList();
            return orders.place(
                    Order.ofSale(
                            new OrderId(new UUID(7, ++ids)),
                            customer,
                            lines,
                            release.terms(OrderOrigin.ADMISSION, WhenOutOfStock.CANCEL),
                            orders.times(),
                            orders.now()));
        }
        for (var item : quantities.keySet()) {
            if (isClosed(item) && settledItems.add(item)) {
                return sale.change(sale.item(item), locked -> locked.closing().admissionsStored());
            }
        }
        return Following.nothing();
    }

    int quantity(SaleId item) {
        return quantities.getOrDefault(item, 0);
    }

    private boolean isClosed(SaleId item) {
        return isClosed() || closedItems.contains(item);
    }

    private boolean isClosed() {
        return closesAt != null && !orders.now().isBefore(closesAt);
    }

    @Override
    public void prepare(SaleId release) {}

    @Override
    public void open(Sale release) {
        if (quantities.put(release.id(), release.plan().quantity()) != null) {
            throw new Violation("an item was added to the pool twice");
        }
        if (opensAt == null) {
            opensAt = release.opensAt();
            closesAt = release.plan().endsAt();
        }
    }

    @Override
    public void grow(SaleId release, int moreUnits) {
        quantities.merge(release, moreUnits, Integer::sum);
    }

    @Override
    public boolean shrink(SaleId release, int fewerUnits) {
        if (isClosed(release) || takenUnits(release) > quantity(release) - fewerUnits) {
            return false;
        }
        grow(release, -fewerUnits);
        return true;
    }

    @Override
    public boolean cut(SaleId release, int fewerUnits) {
        if (isClosed(release)) {
            return false;
        }
        grow(release, -fewerUnits);
        return true;
    }

    @Override
    public int takenUnits(SaleId release) {
        return sale.item(release).unitsInOrders();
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
        closedItems.add(release);
        if (closedItems.containsAll(quantities.keySet())) {
            closesAt = orders.now();
        }
    }

    @Override
    public boolean isPaused(SaleId release) {
        return false;
    }
}
