package com.winemall.simulation;

import static com.winemall.simulation.SimulatedStock.EVENT;
import static com.winemall.simulation.SimulatedStock.WINE;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.QueueEvent;
import com.winemall.orchestrator.saga.ChargeSettings;
import com.winemall.orchestrator.saga.Decider;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.order.orders.core.LineItem;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderStatus;
import com.winemall.order.sales.allocation.Allocation;
import com.winemall.order.sales.allocation.AllocationPlan;
import com.winemall.order.sales.allocation.AllocationStatus;
import com.winemall.order.sales.allocation.Draw;
import com.winemall.order.sales.allocation.Leftover;
import com.winemall.order.sales.allocation.LockedAllocation;
import com.winemall.order.sales.allocation.LogEntry.Action;
import com.winemall.simulation.SimulatedProvider.Card;
import com.winemall.simulation.SimulatedService.Following;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// One simulated allocation with one seed. Customers take, wish, pay, cancel or sleep, the merchant
/// changes the list, and strangers order the same wine, during all kinds of failures.
final class AllocationWorld {

    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration TROUBLE = Duration.ofMinutes(4);
    private static final Duration LIFE = Duration.ofHours(1);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final int CUSTOMERS = 5;
    private static final String STAFF = "merchant";

    private final Random random;
    private final Network network;
    private final SimulatedStock stock;
    private final SimulatedOrders orders;
    private final SimulatedOrchestrator orchestrator;
    private final SimulatedAllocation allocation;
    private AllocationStatus before = AllocationStatus.SHORT;
    private int strangers;

    AllocationWorld(long seed, boolean traced) {
        random = new Random(seed);
        network = new Network(random, START, TROUBLE, traced, _ -> {});
        stock = new SimulatedStock(network, skew(), 4 + random.nextInt(10), 0);
        var provider = new SimulatedProvider(network, random.nextBoolean(), _ -> {});
        orders = new SimulatedOrders(network, skew(), World.SETTINGS, provider, this::changed);
        var coupons = new SimulatedCoupons(network, 0, START);
        var decider = new Decider(World.TIMES, new ChargeSettings(1));
        orchestrator = new SimulatedOrchestrator(network, skew(), decider, stock, coupons, orders);
        var plan =
                new AllocationPlan(
                        "Spring",
                        WINE,
                        3 + random.nextInt(6),
                        null,
                        START.plus(network.some(20_000)),
                        START.plusSeconds(60 + random.nextInt(120)),
                        null);
        var leftover =
                random.nextBoolean()
                        ? Leftover.FOR_SALE
                        : new Leftover(Leftover.Destination.STAFF, null);
        allocation =
                new SimulatedAllocation(
                        network,
                        orders,
                        stock,
                        Allocation.planned(EVENT, plan, leftover, START),
                        this::nothingIsPromisedTwice);
        stock.answersTo(orchestrator, allocation);
        orders.tells(orchestrator, stock);
    }

    /// @return what has happened to the allocation and its orders
    /// @throws Violation if an invariant is broken
    Set<String> live() {
        network.act(() -> allocation.change(this::changeTheList));
        for (int i = 0; i < 30; i++) {
            network.at(START.plus(network.some(220_000)), () -> network.act(this::somebodyActs));
        }
        if (random.nextInt(4) == 0) {
            network.brokerIsDown(START.plus(network.some(150_000)), network.some(120_000));
        }
        network.at(
                START.plus(TROUBLE),
                () -> network.act(() -> allocation.change(it -> it.choose(Leftover.FOR_SALE))));
        tick();
        network.runUntil(START.plus(LIFE));
        nothingIsLost();
        everybodyWasTold();

        Set<String> happened = new HashSet<>();
        allocation.draws().forEach(draw -> happened.add(draw.action() + " " + draw.state()));
        allocation.notices().forEach(notice -> happened.add(notice.getClass().getSimpleName()));
        return happened;
    }

    private void tick() {
        List.<Supplier<Following>>of(
                        orchestrator::tick,
                        orders::tick,
                        orders::tickCalls,
                        stock::tick,
                        allocation::tick)
                .forEach(network::act);
        if (network.isTroubled() || !isOver()) {
            network.after(TICK, this::tick);
        }
    }

    private boolean isOver() {
        return allocation.current().status() == AllocationStatus.CLOSED
                && orders.isSettled()
                && orchestrator.sagas().stream().allMatch(Saga::isEnded);
    }

    private Following somebodyActs() {
        var customer = customer(random.nextInt(CUSTOMERS));
        int quantity = 1 + random.nextInt(3);
        return switch (random.nextInt(20)) {
            case 0, 1 -> allocation.change(this::changeTheList);
            case 2 -> allocation.change(it -> it.give(customer, quantity, STAFF));
            case 3 -> allocation.change(this::askForMore);
            case 4 -> allocation.change(it -> it.decline(customer));
            case 5 -> stock.receive(quantity);
            case 6 -> aStrangerOrders(quantity);
            case 7 -> cancelAnOrder();
            case 8, 9, 10, 11 -> allocation.change(it -> it.wish(customer, random.nextInt(4)));
            default -> allocation.change(it -> take(it, customer, quantity));
        };
    }

    private void changeTheList(LockedAllocation locked) {
        SequencedMap<CustomerId, Integer> list = new LinkedHashMap<>();
        for (int i = 0; i < CUSTOMERS; i++) {
            list.put(customer(random.nextInt(CUSTOMERS)), random.nextInt(3));
        }
        locked.setList(list, STAFF);
    }

    private void askForMore(LockedAllocation locked) {
        var it = locked.current().plan();
        locked.replan(
                new AllocationPlan(
                        it.name(),
                        WINE,
                        it.quantity() + 2,
                        it.price(),
                        it.startsAt(),
                        it.endsAt().plusSeconds(10),
                        null));
    }

    /// A customer without an order gets the share, whatever the others have done.
    private void take(LockedAllocation locked, CustomerId customer, int quantity) {
        boolean isTheirs =
                locked.current().isOpen(orders.now())
                        && allocation.shares().stream()
                                .anyMatch(it ->
                                        it.customerId().equals(customer)
                                                && !it.removed()
                                                && it.quantity() >= quantity)
                        && allocation.draws().stream()
                                .noneMatch(it ->
                                        it.customerId().equals(customer)
                                                && it.action() == Action.TAKEN
                                                && it.state() != Draw.State.ENDED);
        var result = locked.take(customer, quantity, null);
        require(
                !isTheirs || result instanceof LockedAllocation.Placing.Placed,
                customer + " was refused: " + result);
    }

    private Following aStrangerOrders(int quantity) {
        var id = new UUID(5, ++strangers);
        return orders.place(
                Order.placed(
                        new OrderId(id),
                        new CustomerId(id),
                        List.of(LineItem.ordered(WINE, quantity, null)),
                        WhenOutOfStock.CANCEL,
                        Order.Checkout.NONE,
                        null,
                        World.ORDER_TIMES,
                        orders.now()));
    }

    private Following cancelAnOrder() {
        var all = List.copyOf(orders.all());
        return all.isEmpty()
                ? Following.nothing()
                : orders.change(
                        all.get(random.nextInt(all.size())).id(),
                        it ->
                                it.cancel(
                                        new Order.Cancellation(
                                                CancelReason.CUSTOMER_REQUEST, null)));
    }

    private void changed(Order order) {
        require(
                order.eventId() == null || order.status() != OrderStatus.STOCK_OUT,
                order.id() + " did not get the units that it was promised");
        if (order.status() == OrderStatus.NOTPAYED && random.nextInt(3) > 0) {
            network.after(
                    network.some(30_000), () -> network.act(() -> orders.pay(order.id(), Card.OK)));
        }
    }

    private void nothingIsPromisedTwice() {
        var current = allocation.current();
        int ordered = 0;
        int promised = 0;
        boolean isWishOpen = false;
        for (var share : allocation.shares()) {
            var customer = share.customerId();
            int taken = allocation.ordered(customer, Action.TAKEN);
            int granted = allocation.ordered(customer, Action.GRANTED);
            int given = allocation.ordered(customer, Action.GIVEN);
            require(
                    taken <= share.quantity() && granted <= share.wished(),
                    share + " has too much");
            ordered += taken + granted + given;
            promised += share.quantity() + given;
            isWishOpen |= granted < share.wished() && !hasLapsed(customer);
        }
        int quantity = current.plan().quantity();
        require(ordered <= quantity, ordered + " units are ordered");
        require(
                current.status().isOver() || promised <= quantity,
                promised + " units are promised");
        boolean hasJustEnded =
                current.status() == AllocationStatus.RETURNING && before != current.status();
        require(
                !hasJustEnded || ordered == quantity || !isWishOpen,
                "units left although they were wished for");
        before = current.status();
    }

    private boolean hasLapsed(CustomerId customer) {
        return allocation.draws().stream()
                .anyMatch(it ->
                        it.customerId().equals(customer)
                                && it.action() == Action.GRANTED
                                && it.state() == Draw.State.ENDED);
    }

    private void nothingIsLost() {
        require(isOver(), "it has not ended: " + allocation.current());
        int sold =
                orders.all().stream()
                        .filter(it -> !it.status().isEnded())
                        .mapToInt(Order::units)
                        .sum();
        require(stock.held() == 0, stock.held() + " units are still held");
        require(stock.gone() == sold, stock.gone() + " units are gone, " + sold + " sold");
        var log = allocation.log();
        require(
                IntStream.range(0, log.size()).allMatch(i -> log.get(i).number() == i + 1),
                "the log has gaps");
    }

    /// Mails with the same ticket would be taken for one.
    private void everybodyWasTold() {
        var notices = allocation.notices();
        long mails =
                notices.stream()
                        .map(it -> List.of(it.customerId(), it.ticket(), it.getClass()))
                        .distinct()
                        .count();
        require(mails == notices.size(), "two mails would be taken for one");
        for (var share : allocation.shares()) {
            int told =
                    notices.stream()
                            .filter(it -> it.customerId().equals(share.customerId()))
                            .reduce(0, AllocationWorld::quantityAfter, (_, later) -> later);
            require(
                    allocation.current().openedAt() == null
                            || share.removed()
                            || told == share.quantity(),
                    share + " was told " + told);
        }
    }

    private static int quantityAfter(int before, QueueEvent notice) {
        return switch (notice) {
            case QueueEvent.AllocationOffered offer -> offer.quantity();
            case QueueEvent.AllocationWithdrawn _ -> 0;
            default -> before;
        };
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new Violation(otherwise);
        }
    }

    private static CustomerId customer(int number) {
        return new CustomerId(new UUID(6, number));
    }

    private Duration skew() {
        return network.some(2_000).minusSeconds(1);
    }

    List<String> trace() {
        return network.trace();
    }
}
