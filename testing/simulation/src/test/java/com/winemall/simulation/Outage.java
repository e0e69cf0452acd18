package com.winemall.simulation;

import static com.winemall.simulation.SimulatedStock.SALE;
import static com.winemall.simulation.SimulatedStock.WINE;
import static com.winemall.simulation.World.require;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.reply.CustomerNotified;
import com.winemall.orchestrator.saga.ChargeSettings;
import com.winemall.orchestrator.saga.Decider;
import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.fulfilment.ClosedDays.Period;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.order.Placement;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.simulation.SimulatedProvider.Card;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

/// One shop in which one component is down, for seconds or for hours, on top of the faults of the
/// [Network]. A release winner, a catalogue buyer and a backorder each have one of its three
/// bottles. They begin to pay at any time of their window, and try until they succeed. A newcomer
/// keeps ordering the same wine.
final class Outage {

    enum Component {
        PROVIDER,
        /// Requests time out instead of being refused.
        SILENT_PROVIDER,
        KAFKA,
        POSTGRESQL,
        GATEWAY,
        ORDER_SERVICE,
        PRODUCT_SERVICE,
        ORCHESTRATOR,
        MAILBOX
    }

    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration RETRY = Duration.ofSeconds(4);
    private static final Duration RECOVERY = Duration.ofMinutes(20);

    /// The last part of a window, in which the faults of the network could eat all attempts.
    private static final Duration TOO_LATE = Duration.ofSeconds(25);

    /// As `StopTracker`.
    private static final Duration OUTAGE_MIN = Duration.ofSeconds(10);

    private static final OrderId WINNER = new OrderId(new UUID(1, 1));
    private static final OrderId BUYER = new OrderId(new UUID(1, 2));
    private static final OrderId BACKORDER = new OrderId(new UUID(1, 3));
    private static final List<OrderId> HOLDERS = List.of(WINNER, BUYER, BACKORDER);

    private final Random random;
    private final Component component;
    private final Network network;
    private final SimulatedStock stock;
    private final SimulatedProvider provider;
    private final SimulatedOrders orders;
    private final SimulatedOrchestrator orchestrator;

    private final List<Period> stops = new ArrayList<>();
    private final Set<OrderId> paying = new HashSet<>();
    private Instant from = Instant.MAX;
    private Instant until = Instant.MAX;
    private Instant servedUntil = START;
    private Instant gatewaySeenAt = START;
    private boolean hasProviderFailed;
    private int newcomers;

    Outage(long seed, Component component, boolean traced) {
        this.random = new Random(seed);
        this.component = component;
        this.network = new Network(random, START, Duration.ofMinutes(3), traced, _ -> {});
        this.stock = new SimulatedStock(network, Duration.ZERO, 2, 1);
        this.provider = new SimulatedProvider(network, random.nextBoolean(), _ -> {});
        this.orders =
                new SimulatedOrders(network, Duration.ZERO, World.SETTINGS, provider, _ -> {});
        var coupons = new SimulatedCoupons(network, 0, START);
        this.orchestrator =
                new SimulatedOrchestrator(
                        network,
                        Duration.ZERO,
                        new Decider(World.TIMES, new ChargeSettings(0)),
                        stock,
                        coupons,
                        orders);
        stock.repliesTo(orchestrator, orders);
        orders.sendsTo(orchestrator);
        orders.useCalendar(this::closedDays);
        orders.enforcesDeadlinesUntil(() -> gatewaySeenAt);
        orders.emailsAtOnce = false;
    }

    /// @throws Violation if a holder does not get the order
    void live() {
        var terms =
                new Placement.Terms(OrderOrigin.ADMISSION, WhenOutOfStock.CANCEL, SALE, null, 0);
        orders.place(
                        Order.ofSale(
                                WINNER,
                                new CustomerId(WINNER.value()),
                                oneBottle(),
                                terms,
                                World.ORDER_TIMES,
                                START))
                .send(network, false);
        order(BUYER, WhenOutOfStock.CANCEL);
        tick();
        network.runUntil(START.plus(Duration.ofDays(1)));

        HOLDERS.forEach(this::requirePaid);
    }

    String trace() {
        return String.join("\n", network.trace());
    }

    private void requirePaid(OrderId id) {
        var order = orders.get(id);

        require(
                order.status() == OrderStatus.PREPARING || provider.hasDropped(id),
                id,
                "is %s (%s) after %s was down from %s until %s"
                        .formatted(
                                order.status(), order.progress().reason(), component, from, until));
    }

    private void tick() {
        var now = network.now();
        setTheScene();
        if (isUp(Component.POSTGRESQL, Component.ORCHESTRATOR)) {
            network.act(orchestrator::tick);
        }
        if (isUp(Component.POSTGRESQL, Component.PRODUCT_SERVICE)) {
            network.act(stock::tick);
        }
        if (isUp(Component.POSTGRESQL, Component.ORDER_SERVICE)) {
            beat();
            network.act(orders::tick);
            network.act(orders::tickCalls);
        }
        HOLDERS.forEach(this::learnOf);
        if (isReachable() && !from.isAfter(now) && now.getEpochSecond() % 30 == 0) {
            order(new OrderId(new UUID(2, ++newcomers)), WhenOutOfStock.CANCEL);
        }
        boolean isDecided =
                HOLDERS.stream()
                        .map(orders::get)
                        .allMatch(it ->
                                it != null && (it.status().isPaid() || it.status().isEnded()));
        if (!isDecided && now.minus(RECOVERY).isBefore(until)) {
            network.after(TICK, this::tick);
        }
    }

    /// The third customer orders once the bottles are gone, and a further one arrives for that
    /// backorder. The outage begins around then.
    private void setTheScene() {
        if (orders.get(BACKORDER) == null && stock.holdOf(BUYER) != null) {
            order(BACKORDER, WhenOutOfStock.BACKORDER);
        } else if (from.equals(Instant.MAX) && stock.holdOf(BACKORDER) != null) {
            network.after(network.some(30_000), () -> stock.receive(1).send(network, false));
            from = network.now().plus(network.some(60_000));
            int millisMax = random.nextInt(10) == 0 ? 3 * 3_600_000 : 600_000;
            takeDown(OUTAGE_MIN.plus(network.some(millisMax)));
        }
    }

    private void takeDown(Duration length) {
        until = from.plus(length);
        switch (component) {
            case PROVIDER -> provider.isDown(from, length);
            case SILENT_PROVIDER -> provider.isSilent(from, length);
            case KAFKA, POSTGRESQL -> network.brokerIsDown(from, length);
            case ORDER_SERVICE -> network.isDown(orders, from, length);
            case PRODUCT_SERVICE -> network.isDown(stock, from, length);
            case ORCHESTRATOR -> network.isDown(orchestrator, from, length);
            case GATEWAY, MAILBOX -> {}
        }
    }

    /// A customer sees the order on its page, except for the backorder, which needs its email.
    private void learnOf(OrderId id) {
        var order = orders.get(id);
        if (order == null || order.status() != OrderStatus.NOTPAYED || paying.contains(id)) {
            return;
        }
        boolean isByEmail = id.equals(BACKORDER);
        if (isByEmail && !isUp(Component.MAILBOX, Component.POSTGRESQL, Component.ORDER_SERVICE)) {
            return;
        }
        paying.add(id);
        if (isByEmail) {
            report(new CustomerNotified(new CommandId(id + "/notified"), id, network.now()));
        }
        var times = World.SETTINGS.timesToPay();
        var window = isByEmail ? times.unattendedPaymentWindow() : times.paymentWindow();
        network.after(network.some((int) window.minus(TOO_LATE).toMillis()), () -> pay(id));
    }

    /// The report leaves through an outbox, so it is never lost.
    private void report(CustomerNotified report) {
        if (orders.get(report.orderId()).deadline().notifiedAt() == null) {
            network.send(orders, report);
            network.after(Duration.ofSeconds(15), () -> report(report));
        }
    }

    private void pay(OrderId id) {
        if (orders.get(id).status().awaitsPayment()) {
            if (isReachable()) {
                hasProviderFailed |= !isProviderUp();
                network.act(() -> orders.pay(id, Card.OK));
            }
            network.after(RETRY, () -> pay(id));
        }
    }

    private void order(OrderId id, WhenOutOfStock whenOutOfStock) {
        orders.place(
                        Order.placed(
                                id,
                                new CustomerId(id.value()),
                                oneBottle(),
                                whenOutOfStock,
                                Checkout.NONE,
                                World.TO_ADDRESS,
                                World.ORDER_TIMES,
                                network.now()))
                .send(network, false);
    }

    private static List<LineItem> oneBottle() {
        return List.of(LineItem.ordered(WINE, 1, null));
    }

    /// As `StopTracker`.
    private void beat() {
        var now = network.now();
        hasProviderFailed &= !isProviderUp();
        if (!isUp(Component.GATEWAY)) {
            return;
        }
        gatewaySeenAt = now;
        if (hasProviderFailed) {
            return;
        }
        if (hasGap()) {
            stops.add(Period.stop(servedUntil, now));
        }
        servedUntil = now;
        network.act(orders::tickHoliday);
    }

    private boolean hasGap() {
        return !network.now().isBefore(servedUntil.plus(OUTAGE_MIN));
    }

    private ClosedDays closedDays() {
        List<Period> periods = new ArrayList<>(stops);
        if (hasGap()) {
            var now = network.now();
            periods.add(
                    hasProviderFailed
                            ? Period.ongoingStop(servedUntil, now)
                            : Period.stop(servedUntil, now));
        }
        return new ClosedDays(periods);
    }

    private boolean isProviderUp() {
        return isUp(Component.PROVIDER, Component.SILENT_PROVIDER);
    }

    private boolean isReachable() {
        return isUp(Component.GATEWAY, Component.POSTGRESQL, Component.ORDER_SERVICE);
    }

    private boolean isUp(Component... needed) {
        var now = network.now();
        return now.isBefore(from) || !now.isBefore(until) || !List.of(needed).contains(component);
    }
}
