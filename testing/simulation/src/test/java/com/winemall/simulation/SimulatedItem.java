package com.winemall.simulation;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.sales.core.allocation.AllocationLogEntry;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.allocation.AllocationRequest;
import com.winemall.order.sales.core.allocation.Share;
import com.winemall.order.sales.core.ballot.BallotEntry;
import com.winemall.order.sales.core.ballot.WonOrder;
import com.winemall.order.sales.core.rules.SaleRecordRepository;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleEffects;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.shares.AllocationBalances;
import com.winemall.simulation.SimulatedService.Following;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The rows of one wine of a [SimulatedSale].
final class SimulatedItem implements SaleRecordRepository {

    private final SimulatedOrders orders;
    private final List<AllocationLogEntry> log = new ArrayList<>();
    private final Map<CustomerId, Share> shares = new LinkedHashMap<>();
    private final Map<CustomerId, AllocationRequest> requests = new LinkedHashMap<>();
    private final Set<CustomerId> hadTheirTurn = new HashSet<>();
    private final SimulatedBallot ballot;
    private Sale sale;

    SimulatedItem(SimulatedOrders orders, Sale planned, SimulatedBallot ballot) {
        this.ballot = ballot;
        this.orders = orders;
        this.sale = planned;
    }

    SaleId id() {
        return sale.id();
    }

    ProductId wine() {
        return sale.plan().productId();
    }

    void store(Sale row) {
        sale = row;
    }

    void store(SaleEffects effects) {
        shares.putAll(effects.shares());
        shares.keySet().removeAll(effects.unlisted());
        log.addAll(effects.log());
        for (var request : effects.requests()) {
            requests.put(request.customerId(), request);
            hadTheirTurn.add(request.customerId());
        }
    }

    /// Stores the request of a customer of a release, which keeps its first quantity.
    Following request(CustomerId customer, int quantity) {
        requests.putIfAbsent(
                customer,
                new AllocationRequest(
                        customer.value(), sale.id(), customer, quantity, orders.now(), null, null));
        return Following.nothing();
    }

    // The records, as the SQL reads them.

    @Override
    public AllocationBalances balances() {
        return new AllocationBalances(shares(), draws());
    }

    @Override
    public AllocationBalances balancesOf(CustomerId customer) {
        return new AllocationBalances(
                shares().stream().filter(it -> it.customerId().equals(customer)).toList(),
                draws().stream().filter(it -> it.customerId().equals(customer)).toList());
    }

    @Override
    public SimulatedBallot ballot() {
        return ballot;
    }

    @Override
    public boolean hasCustomers() {
        return !orders().isEmpty() || !ballot.entries.isEmpty();
    }

    /// A simulated release has neither a lottery nor a waitlist.
    @Override
    public boolean hasWaitingCustomers() {
        return false;
    }

    @Override
    public List<CustomerId> participants(UUID after, int max) {
        return Stream.concat(
                        Stream.concat(orders().stream().map(Order::customerId), entrants()),
                        shares.keySet().stream().filter(_ -> sale.offers().sentAt() != null))
                .distinct()
                .sorted()
                .filter(it -> after == null || it.value().compareTo(after) > 0)
                .limit(max)
                .toList();
    }

    @Override
    public boolean isTargetRelease() {
        return false;
    }

    @Override
    public SaleStatus statusOf(SaleId other) {
        throw new Violation("this sale transfers its rest to no other");
    }

    @Override
    public boolean hasUndecidedOrders() {
        return orders().stream().anyMatch(it -> it.status() == OrderStatus.PENDING);
    }

    @Override
    public Set<OrderId> cancellableOrders(int max) {
        return withUnits()
                .filter(it ->
                        switch (it.status()) {
                            case NOTPAYED, PREPARING, READY -> true;
                            case PENDING -> it.progress().cancellation() == null;
                            default -> false;
                        })
                .limit(max)
                .map(Order::id)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    @Override
    public OrderCounts orderCounts() {
        long open =
                withUnits()
                        .filter(it -> !it.status().isEnded() && !it.status().isDispatched())
                        .count();
        return new OrderCounts((int) open, 0, List.of());
    }

    @Override
    public UnitsLeft unitsLeft() {
        return new UnitsLeft(
                sale.plan().quantity() - unitsInOrders(),
                orders().stream()
                        .map(this::state)
                        .anyMatch(it ->
                                it == AllocationOrder.State.UNPAID
                                        || it == AllocationOrder.State.ENDING));
    }

    @Override
    public List<AllocationRequest> lockNextRequests(int max) {
        return requests.values().stream()
                .filter(it ->
                        !hadTheirTurn.contains(it.customerId()) && hasLiveOrder(it.customerId()))
                .limit(max)
                .toList();
    }

    /// Leaves out the orders from which this wine was taken out.
    Stream<Order> withUnits() {
        return orders().stream().filter(it -> lineOf(it).quantity() > 0);
    }

    boolean hasLiveOrder(CustomerId customer) {
        return withUnits()
                .anyMatch(it -> it.customerId().equals(customer) && !it.status().isEnded());
    }

    /// The units that the orders may have out of the allotment.
    int unitsInOrders() {
        return orders().stream()
                .filter(it -> state(it) != AllocationOrder.State.ENDED)
                .mapToInt(this::unitsOf)
                .sum();
    }

    int writtenOffInOrders() {
        return orders().stream().mapToInt(it -> lineOf(it).writtenOff()).sum();
    }

    Stream<CustomerId> entrants() {
        return ballot.entries.values().stream()
                .filter(it -> it.units().get(sale.item().position()) > 0)
                .map(BallotEntry::customerId);
    }

    /// As the view `won_order`.
    WonOrder wonOrder(OrderId id) {
        var order = orders.get(id);
        var basis =
                order.billing().basis().lines().isEmpty()
                        ? null
                        : order.billing().basis().lineOf(wine());
        return new WonOrder(
                order.status(),
                order.progress().reason(),
                order.placement().at(),
                order.progress().updatedAt(),
                lineOf(order).quantity(),
                lineOf(order).writtenOff(),
                basis == null ? 0 : basis.removedByShop(),
                basis == null ? 0 : basis.refundedOnRequest(),
                state(order) == AllocationOrder.State.ENDED ? 0 : unitsOf(order),
                orders.isStaffInvolved(id) || ballot.changedByStaff.contains(order.customerId()),
                null,
                order.deadline().paymentDueAt());
    }

    /// Returns the units that the sale counts for an order.
    private int unitsOf(Order order) {
        var kept = order.billing().unitsKept(lineOf(order));
        return kept == null ? orders.unitsOrdered(order, wine()) : kept;
    }

    LineItem lineOf(Order order) {
        return order.lines().stream()
                .filter(it -> it.productId().equals(wine()))
                .findAny()
                .orElseThrow();
    }

    AllocationOrder.State state(Order order) {
        return AllocationOrder.State.of(
                order.status(), order.progress().dueAt() != null, lineOf(order).writtenOff() > 0);
    }

    List<Order> orders() {
        return orders.all().stream()
                .filter(it ->
                        it.lines().stream()
                                .anyMatch(line -> id().equals(it.placement().itemOf(line))))
                .toList();
    }

    List<AllocationOrder> draws() {
        return log.stream()
                .filter(entry -> entry.orderId() != null)
                .map(it ->
                        new AllocationOrder(
                                it.action(),
                                it.customerId(),
                                it.orderId(),
                                orders.unitsOrdered(orders.get(it.orderId()), wine()),
                                unitsOf(orders.get(it.orderId())),
                                it.requestKey(),
                                state(orders.get(it.orderId()))))
                .toList();
    }

    /// The units in a customer's orders of one origin that have not ended.
    int ordered(CustomerId customer, OrderOrigin origin) {
        return orders().stream()
                .filter(it ->
                        it.customerId().equals(customer)
                                && it.terms().origin() == origin
                                && !it.status().isEnded())
                .mapToInt(it -> lineOf(it).quantity())
                .sum();
    }

    Sale current() {
        return sale;
    }

    List<Share> shares() {
        return List.copyOf(shares.values());
    }

    Collection<AllocationRequest> requests() {
        return requests.values();
    }
}
