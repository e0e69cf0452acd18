package com.winemall.simulation;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.order.QueueEvent;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.order.orders.core.Order;
import com.winemall.order.sales.EventStatus;
import com.winemall.order.sales.EventTimes;
import com.winemall.order.sales.allocation.Allocation;
import com.winemall.order.sales.allocation.Draw;
import com.winemall.order.sales.allocation.Holdings;
import com.winemall.order.sales.allocation.LockedAllocation;
import com.winemall.order.sales.allocation.LogEntry;
import com.winemall.order.sales.allocation.LogEntry.Action;
import com.winemall.order.sales.allocation.Share;
import com.winemall.simulation.SimulatedService.Following;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/// The tables and the timer of one allocation, around the real [LockedAllocation]. They are in the
/// database of the [SimulatedOrders].
final class SimulatedAllocation implements SimulatedService {

    private static final EventTimes TIMES =
            new EventTimes(
                    Duration.ZERO,
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(8),
                    Duration.ofSeconds(1));

    private final Network network;
    private final SimulatedOrders orders;
    private final SimulatedStock stock;
    private final Runnable observer;
    private final List<LogEntry> log = new ArrayList<>();
    private final List<QueueEvent> notices = new ArrayList<>();
    private Allocation allocation;
    private List<Share> shares = List.of();
    private int ids;

    /// @param observer is called after each transaction
    SimulatedAllocation(
            Network network,
            SimulatedOrders orders,
            SimulatedStock stock,
            Allocation planned,
            Runnable observer) {
        this.network = network;
        this.orders = orders;
        this.stock = stock;
        this.allocation = planned;
        this.observer = observer;
    }

    @Override
    public String name() {
        return "allocation";
    }

    @Override
    public Following handle(Message message) {
        return change(locked -> locked.apply((AllotmentReply) message));
    }

    Following tick() {
        var dueAt = allocation.dueAt();
        return dueAt == null || dueAt.isAfter(orders.now())
                ? Following.nothing()
                : change(LockedAllocation::handleDue);
    }

    /// As `AllocationChanges`.
    Following change(Consumer<LockedAllocation> rule) {
        var context =
                new LockedAllocation.Context(
                        orders.now(),
                        () -> new UUID(4, ++ids),
                        TIMES,
                        World.ORDER_TIMES,
                        _ -> EventStatus.OPEN);
        var locked = new LockedAllocation(allocation, new Holdings(shares, draws()), context);
        rule.accept(locked);

        allocation = locked.current();
        shares = locked.holdings().shares();
        log.addAll(locked.newLogEntries());
        notices.addAll(locked.notices());
        locked.newLogEntries().forEach(network::tell);
        var following = Following.nothing();
        locked.placedOrders().forEach(order -> following.and(orders.place(order)));
        locked.commands().forEach(command -> following.throughOutbox(stock, command));
        observer.run();
        return following;
    }

    List<Draw> draws() {
        return log.stream().filter(entry -> entry.orderId() != null).map(this::draw).toList();
    }

    private Draw draw(LogEntry entry) {
        var order = orders.get(entry.orderId());
        return new Draw(
                entry.number(),
                entry.action(),
                entry.customerId(),
                entry.orderId(),
                entry.quantity(),
                entry.requestKey(),
                Draw.State.of(order.status(), order.dueAt() != null));
    }

    /// The units in a customer's orders of one kind that have not ended.
    int ordered(CustomerId customer, Action action) {
        return draws().stream()
                .filter(it -> it.customerId().equals(customer) && it.action() == action)
                .map(it -> orders.get(it.orderId()))
                .filter(order -> !order.status().isEnded())
                .mapToInt(Order::units)
                .sum();
    }

    Allocation current() {
        return allocation;
    }

    List<Share> shares() {
        return shares;
    }

    List<LogEntry> log() {
        return log;
    }

    List<QueueEvent> notices() {
        return notices;
    }
}
