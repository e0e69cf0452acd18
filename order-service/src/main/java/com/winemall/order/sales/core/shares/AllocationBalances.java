package com.winemall.order.sales.core.shares;

import com.winemall.contracts.CustomerId;
import com.winemall.order.sales.core.allocation.AllocationLogEntry.Action;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.allocation.Share;
import com.winemall.order.sales.core.sale.Sale;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The shares and the orders of an allocation, by customer. No counters are stored: all sums are
/// computed from the shares and the orders.
public final class AllocationBalances {

    private final Map<CustomerId, Share> shares = new HashMap<>();
    private final Map<CustomerId, List<AllocationOrder>> draws = new HashMap<>();

    /// @param draws the allocation's orders, oldest first
    public AllocationBalances(Collection<Share> shares, Collection<AllocationOrder> draws) {
        shares.forEach(this::put);
        draws.forEach(this::add);
    }

    void put(Share share) {
        shares.put(share.customerId(), share);
    }

    void remove(CustomerId customer) {
        shares.remove(customer);
    }

    void add(AllocationOrder draw) {
        draws.computeIfAbsent(draw.customerId(), _ -> new ArrayList<>()).add(draw);
    }

    /// Returns the shares in the order of the list.
    public List<Share> shares() {
        return shares.values().stream().sorted(Comparator.comparingInt(Share::position)).toList();
    }

    public @Nullable Share shareOf(CustomerId customer) {
        return shares.get(customer);
    }

    public boolean isListed(CustomerId customer) {
        var share = shares.get(customer);
        return share != null && !share.removed();
    }

    /// Returns the units of a share that are neither in a live order nor written off.
    public int remaining(CustomerId customer) {
        var share = shares.get(customer);
        return share == null ? 0 : share.quantity() - ordered(customer, Action.TAKEN);
    }

    /// Whether the customer has a share or an order.
    public boolean include(CustomerId customer) {
        return shares.containsKey(customer) || draws.containsKey(customer);
    }

    /// Returns a customer's orders, the oldest first.
    public List<AllocationOrder> drawsOf(CustomerId customer) {
        return draws.getOrDefault(customer, List.of());
    }

    public Optional<AllocationOrder> last(CustomerId customer, Predicate<AllocationOrder> filter) {
        return drawsOf(customer).reversed().stream().filter(filter).findFirst();
    }

    /// Returns the units in a customer's orders of one kind, including ended orders whose units are
    /// not back yet.
    public int drawn(CustomerId customer, Action action) {
        return units(drawsOf(customer).stream(), it -> it.action() == action && it.hasUnits());
    }

    /// The units in a customer's orders of one kind that have not ended, and those that ended
    /// orders have written off.
    public int ordered(CustomerId customer, Action action) {
        return units(
                drawsOf(customer).stream(),
                it ->
                        it.action() == action
                                && (it.isLive()
                                        || it.state() == AllocationOrder.State.WRITTEN_OFF));
    }

    public int units(Predicate<AllocationOrder> filter) {
        return units(draws.values().stream().flatMap(List::stream), filter);
    }

    private static int units(Stream<AllocationOrder> some, Predicate<AllocationOrder> filter) {
        return some.filter(filter).mapToInt(AllocationOrder::quantity).sum();
    }

    public int listed() {
        return shares.values().stream().mapToInt(Share::quantity).sum();
    }

    public int grantedUnits() {
        return units(it -> it.action() == Action.GRANTED_MANUALLY && it.hasUnits());
    }

    /// Returns the units that are promised to no customer. Before the end, these are the units that
    /// are neither in a share nor given by staff. After the end, they are the units that no order
    /// has.
    public int free(Sale allocation) {
        int promised =
                allocation.status().isOver()
                        ? units(AllocationOrder::hasUnits)
                        : listed() + grantedUnits();
        return allocation.plan().quantity() - promised;
    }

    /// Whether every order is paid, or has released its units.
    public boolean isSettled() {
        return units(it ->
                it.state() == AllocationOrder.State.UNPAID
                        || it.state() == AllocationOrder.State.ENDING)
                == 0;
    }

    /// Deals units to the allocation requests by [RoundRobin], in the order of the list. A customer
    /// who has cancelled a granted order or a part of it, or has not paid it, gets no more.
    ///
    /// @return the units for each customer, in the order of the list
    public Map<CustomerId, Integer> deal(int units) {
        var waiting =
                shares.values().stream()
                        .filter(this::canBeGranted)
                        .sorted(Comparator.comparingInt(Share::position))
                        .toList();
        var dealt =
                RoundRobin.deal(
                        waiting.stream().mapToInt(Share::requested).toArray(),
                        waiting.stream()
                                .mapToInt(it -> drawn(it.customerId(), Action.GRANTED))
                                .toArray(),
                        units);
        Map<CustomerId, Integer> byCustomer = new LinkedHashMap<>();
        for (int i = 0; i < dealt.length; i++) {
            if (dealt[i] > 0) {
                byCustomer.put(waiting.get(i).customerId(), dealt[i]);
            }
        }
        return byCustomer;
    }

    private boolean canBeGranted(Share share) {
        var lapsed =
                last(
                        share.customerId(),
                        it -> it.action() == Action.GRANTED && it.hasReleasedUnits());
        return !share.isFormerCustomer() && lapsed.isEmpty();
    }
}
