package com.winemall.simulation;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.QueueEvent;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderOrigin;
import com.winemall.order.orders.core.OrderStatus;
import com.winemall.order.sales.core.Draw;
import com.winemall.order.sales.core.Holdings;
import com.winemall.order.sales.core.LockedOffer;
import com.winemall.order.sales.core.LockedSale;
import com.winemall.order.sales.core.LockedShare;
import com.winemall.order.sales.core.LockedShares;
import com.winemall.order.sales.core.LogEntry;
import com.winemall.order.sales.core.Offer;
import com.winemall.order.sales.core.Sale;
import com.winemall.order.sales.core.SaleContext;
import com.winemall.order.sales.core.SaleEffects;
import com.winemall.order.sales.core.SaleRecords;
import com.winemall.order.sales.core.SaleStatus;
import com.winemall.order.sales.core.SaleTimes;
import com.winemall.order.sales.core.Share;
import com.winemall.order.sales.core.Wish;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The tables and the timer of one sale, around the real [LockedSale] and [LockedShare]. They are
/// in the database of the [SimulatedOrders].
final class SimulatedSale implements SimulatedService, SaleRecords {

    private static final SaleTimes TIMES =
            new SaleTimes(
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(8),
                    Duration.ofSeconds(1));

    final SimulatedPool pool;

    private final Network network;
    private final SimulatedOrders orders;
    private final SimulatedStock stock;
    private final Runnable observer;
    private final List<LogEntry> log = new ArrayList<>();
    private final List<QueueEvent> notices = new ArrayList<>();
    private final Map<CustomerId, Share> shares = new LinkedHashMap<>();
    private final Map<CustomerId, Wish> wishes = new LinkedHashMap<>();
    private final Set<CustomerId> hadTheirTurn = new HashSet<>();
    private Sale sale;
    private int ids;

    /// @param observer is called after each transaction
    SimulatedSale(
            Network network,
            SimulatedOrders orders,
            SimulatedStock stock,
            Sale planned,
            Runnable observer) {
        this.network = network;
        this.orders = orders;
        this.stock = stock;
        this.sale = planned;
        this.observer = observer;
        this.pool = new SimulatedPool(orders, this);
    }

    @Override
    public String name() {
        return "sale";
    }

    @Override
    public Following handle(Message message) {
        return change(locked -> locked.allotment().apply((AllotmentReply) message));
    }

    Following tick() {
        var cancellation = sale.cancellation();
        boolean isDue =
                Stream.of(sale.dueAt(), cancellation == null ? null : cancellation.dueAt())
                        .anyMatch(it -> it != null && !it.isAfter(orders.now()));
        return isDue ? change(LockedSale::handleDue) : Following.nothing();
    }

    /// As `SaleChanges.change`.
    Following change(Consumer<LockedSale> rule) {
        var locked = new LockedOffer(new Offer(List.of(sale)), _ -> this, context()).first();
        rule.accept(locked);
        if (locked.current().status() != sale.status()) {
            network.tell("sale", sale.status(), "→", locked.current().status());
        }
        sale = locked.current();
        locked.allotment().promise().ifPresent(locked.effects().commands()::add);
        return store(locked.effects());
    }

    /// As `SaleChanges.changeShare`.
    Following changeShare(CustomerId customer, Consumer<LockedShare> rule) {
        var locked = new LockedShares(sale, holdingsOf(customer), context());
        rule.accept(locked.of(customer));
        return store(locked.effects());
    }

    /// Stores the wish of a customer of a release, which keeps its first quantity.
    Following wish(CustomerId customer, int quantity) {
        wishes.putIfAbsent(
                customer,
                new Wish(
                        customer.value(), sale.id(), customer, quantity, orders.now(), null, null));
        return Following.nothing();
    }

    private SaleContext context() {
        return new SaleContext(
                orders.now(),
                () -> new UUID(sale.isRelease() ? 4 : 8, ++ids),
                TIMES,
                orders.times(),
                pool,
                wanted -> wanted.stream().collect(Collectors.toMap(Order::id, Order::units)),
                _ -> 1,
                orders.closedDays());
    }

    private Following store(SaleEffects effects) {
        shares.putAll(effects.shares());
        shares.keySet().removeAll(effects.unlisted());
        log.addAll(effects.log());
        notices.addAll(effects.notices());
        effects.log().forEach(network::tell);
        for (var wish : effects.wishes()) {
            wishes.put(wish.customerId(), wish);
            hadTheirTurn.add(wish.customerId());
        }
        var following = Following.nothing();
        effects.placedOrders().forEach(order -> following.and(orders.place(order)));
        var why = new Order.Cancellation(CancelReason.OPERATOR, sale.cancellationMessage());
        effects.cancelledOrders()
                .forEach(id -> following.and(orders.change(id, it -> it.cancel(why))));
        effects.commands().forEach(command -> following.throughOutbox(stock, command));
        observer.run();
        return following;
    }

    // The records, as the SQL reads them.

    @Override
    public Holdings holdings() {
        return new Holdings(shares(), draws());
    }

    @Override
    public Holdings holdingsOf(CustomerId customer) {
        return new Holdings(
                shares().stream().filter(it -> it.customerId().equals(customer)).toList(),
                draws().stream().filter(it -> it.customerId().equals(customer)).toList());
    }

    @Override
    public boolean hasCustomers() {
        return !orders().isEmpty();
    }

    @Override
    public List<CustomerId> participants(UUID after, int max) {
        return Stream.concat(
                        orders().stream().map(Order::customerId),
                        shares.keySet().stream().filter(_ -> sale.offers().sentAt() != null))
                .distinct()
                .sorted()
                .filter(it -> after == null || it.value().compareTo(after) > 0)
                .limit(max)
                .toList();
    }

    @Override
    public boolean isTransferTarget() {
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
        return orders().stream()
                .filter(it ->
                        switch (it.status()) {
                            case NOTPAYED, PREPARING, READY -> true;
                            case PENDING -> it.cancellation() == null;
                            default -> false;
                        })
                .limit(max)
                .map(Order::id)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    @Override
    public OrderCounts orderCounts() {
        long open =
                orders().stream()
                        .filter(it -> !it.status().isEnded() && !it.status().hasLeft())
                        .count();
        return new OrderCounts((int) open, 0, List.of());
    }

    @Override
    public UnitsLeft unitsLeft() {
        return new UnitsLeft(
                sale.plan().quantity() - unitsInOrders(),
                orders().stream()
                        .map(SimulatedSale::state)
                        .anyMatch(it -> it == Draw.State.UNPAID || it == Draw.State.ENDING));
    }

    @Override
    public List<Wish> lockNextWishes(int max) {
        return wishes.values().stream()
                .filter(it ->
                        !hadTheirTurn.contains(it.customerId()) && hasLiveOrder(it.customerId()))
                .limit(max)
                .toList();
    }

    boolean hasLiveOrder(CustomerId customer) {
        return orders().stream()
                .anyMatch(it -> it.customerId().equals(customer) && !it.status().isEnded());
    }

    /// The units that the orders may have out of the allotment.
    int unitsInOrders() {
        return orders().stream()
                .filter(it -> state(it) != Draw.State.ENDED)
                .mapToInt(this::unitsOf)
                .sum();
    }

    /// Returns the units that the sale counts for an order.
    private int unitsOf(Order order) {
        return order.unitsKept() == null ? orders.unitsOrdered(order) : order.unitsKept().getFirst();
    }

    static Draw.State state(Order order) {
        return Draw.State.of(order.status(), order.dueAt() != null, order.hasWrittenOff());
    }

    List<Order> orders() {
        return orders.all().stream().filter(it -> sale.id().equals(it.saleId())).toList();
    }

    List<Draw> draws() {
        return log.stream()
                .filter(entry -> entry.orderId() != null)
                .map(it ->
                        new Draw(
                                it.action(),
                                it.customerId(),
                                it.orderId(),
                                orders.unitsOrdered(orders.get(it.orderId())),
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
                                && it.origin() == origin
                                && !it.status().isEnded())
                .mapToInt(Order::units)
                .sum();
    }

    Sale current() {
        return sale;
    }

    List<Share> shares() {
        return List.copyOf(shares.values());
    }

    Collection<Wish> wishes() {
        return wishes.values();
    }

    List<QueueEvent> notices() {
        return notices;
    }
}
