package com.winemall.order.sales.core.rules;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.sales.core.ballot.BallotLot;
import com.winemall.order.sales.core.ballot.BallotRecordRepository;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.SaleStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Turns the wins of a ballot into orders, and reallocates released units to the next lots. Each
/// lot gets one order at most, and keeps its place until enough units are free for it.
final class BallotOrderAllocator {

    private final LockedOffer offer;
    private final BallotRecordRepository records;
    private final int pageSize;
    private final List<Integer> unallocatable;

    /// Empty until the result is published. No units are handed out before that.
    private final Optional<BallotOutcomePublisher> outcomes;

    BallotOrderAllocator(
            LockedOffer offer,
            int pageSize,
            List<Integer> unallocatable,
            Optional<BallotOutcomePublisher> outcomes) {
        this.outcomes = outcomes;
        this.offer = offer;
        this.pageSize = pageSize;
        this.unallocatable = new ArrayList<>(unallocatable);
        records = offer.first().records.ballot();
        while (this.unallocatable.size() < offer.items().size()) {
            this.unallocatable.add(0);
        }
    }

    /// Returns the units that the orders of a wine can have in all.
    static int unitsOf(LockedSale item) {
        return item.status == SaleStatus.OPEN
                ? Math.max(0, item.plan.quantity() - item.shrinkage.shortfall())
                : 0;
    }

    /// Orders are placed only when the grants of all wines fit, so that a customer gets one order
    /// for all of them.
    ///
    /// @return false if there was nothing to do
    boolean allocate() {
        boolean hasChanged = false;
        for (int i = 0; i < offer.items().size(); i++) {
            var item = offer.items().get(i);
            int free = freeUnits(item);
            if (free < 0) {
                revoke(item, -free);
                unallocatable.set(i, 0);
                hasChanged = true;
            } else if (free > unallocatable.get(i) && !item.isOver()) {
                if (grant(item, free)) {
                    hasChanged = true;
                } else {
                    unallocatable.set(i, free);
                }
            }
        }
        return hasChanged || placeOrders();
    }

    /// Returns a negative number for the units that lots without orders have to release. A unit is
    /// free only when the published outcomes say so.
    private int freeUnits(LockedSale item) {
        var claims = records.claimsOn(item.id);
        int unclaimed = unitsOf(item) - claims.ordered() - claims.awaitingOrders();
        int published = outcomes.orElseThrow().freeUnits(item);
        return Math.max(-claims.awaitingOrders(), Math.min(unclaimed, published));
    }

    private void store(List<BallotLot> decided) {
        records.storeLots(decided);
        outcomes.orElseThrow().decided(decided);
    }

    /// The last places lose the units that the shop has lost since the list closed.
    private void revoke(LockedSale item, int units) {
        int missing = units;
        List<BallotLot> lowered = new ArrayList<>();
        for (var lot : records.lastWithoutOrder(item.id, pageSize)) {
            if (missing > 0) {
                int remaining = lot.takesOf(lot.granted() - missing);
                missing -= lot.granted() - remaining;
                lowered.add(lot.granting(remaining));
            }
        }
        store(lowered);
    }

    private boolean grant(LockedSale item, int units) {
        var lots = records.waitingLots(item.id, units, pageSize);
        var atLimit = customersAtWinLimit(lots);
        int free = units;
        List<BallotLot> decided = new ArrayList<>();
        for (var lot : lots) {
            if (lot.takesOf(free) > 0) {
                decided.add(
                        atLimit.contains(lot.customerId())
                                ? lot.passedOver()
                                : lot.granting(lot.takesOf(free)));
                free -= decided.getLast().granted();
            }
        }
        store(decided);
        return !decided.isEmpty();
    }

    /// A win counts whether or not it is paid for.
    Set<CustomerId> customersAtWinLimit(List<BallotLot> lots) {
        var winsMax = BallotTerms.of(offer.current()).winsMax();
        if (winsMax == null) {
            return Set.of();
        }
        var wins = winsOf(lots.stream().map(BallotLot::customerId).toList());
        wins.values().removeIf(it -> it.size() < winsMax);
        return wins.keySet();
    }

    private boolean placeOrders() {
        var winners = records.winnersWithoutOrder(pageSize);
        var former = records.findDeleted(winners);
        List<BallotLot> decided = new ArrayList<>();
        winsOf(winners)
                .forEach((customer, wins) -> {
                    var lots = wins.stream().filter(it -> it.orderId() == null).toList();
                    if (former.contains(customer)) {
                        lots.forEach(it -> decided.add(it.passedOver()));
                    } else {
                        var orderId = place(customer, lots);
                        lots.forEach(it -> decided.add(it.ordered(orderId)));
                    }
                });
        store(decided);
        return !winners.isEmpty();
    }

    private OrderId place(CustomerId customer, List<BallotLot> lots) {
        var first = offer.first();
        var id = new OrderId(first.context.ids().get());
        var lines =
                offer.items().stream()
                        .flatMap(item ->
                                lots.stream()
                                        .filter(it -> it.itemId().equals(item.id))
                                        .map(it -> item.current().line(it.granted())))
                        .toList();
        var terms =
                offer.item(lots.getFirst().itemId())
                        .current()
                        .terms(OrderOrigin.BALLOT, WhenOutOfStock.CANCEL);
        first.effects
                .placedOrders()
                .add(
                        Order.ofSale(
                                id, customer, lines, terms, first.context.orderTimes(), first.now));
        return id;
    }

    private Map<CustomerId, List<BallotLot>> winsOf(List<CustomerId> customers) {
        return records.grantedTo(customers).stream()
                .collect(
                        Collectors.groupingBy(
                                BallotLot::customerId, TreeMap::new, Collectors.toList()));
    }

    /// Returns for each wine a number of free units that no waiting lot takes. It is stored, so
    /// that the ballot need not search all its lots at each step.
    List<Integer> unallocatable() {
        return List.copyOf(unallocatable);
    }
}
