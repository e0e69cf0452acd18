package com.winemall.simulation;

import static com.winemall.simulation.SimulatedStock.EVENT;
import static com.winemall.simulation.SimulatedStock.WINE;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.QueueEvent;
import com.winemall.orchestrator.saga.ChargeSettings;
import com.winemall.orchestrator.saga.Decider;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.order.orders.core.Checkout;
import com.winemall.order.orders.core.LineItem;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderOrigin;
import com.winemall.order.orders.core.OrderStatus;
import com.winemall.order.sales.core.Draw;
import com.winemall.order.sales.core.Leftover;
import com.winemall.order.sales.core.LockedSale;
import com.winemall.order.sales.core.LockedShare;
import com.winemall.order.sales.core.LogEntry.Action;
import com.winemall.order.sales.core.Placing;
import com.winemall.order.sales.core.Safeguards;
import com.winemall.order.sales.core.Sale;
import com.winemall.order.sales.core.SaleKind;
import com.winemall.order.sales.core.SalePlan;
import com.winemall.order.sales.core.SaleStatus;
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

/// One simulated release or allocation with one seed. Customers enter, wish, pay, cancel or sleep.
/// The merchant changes, shrinks, closes, cancels or deletes the sale, and strangers order the same
/// wine, during all kinds of failures.
final class SaleWorld {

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
    private final SimulatedSale sale;
    private SaleStatus before = SaleStatus.SCHEDULED;
    private int strangers;
    private boolean isClosedEarly;

    /// The units that the merchant was told are written off.
    private int broken;

    /// A world with a till has no write-offs. A write-off that crosses a sale of the same units at
    /// the counter is only booked by the next count.
    private boolean hasTill;

    private int soldAtCounter;

    SaleWorld(SaleKind kind, long seed, boolean traced) {
        random = new Random(seed);
        network = new Network(random, START, TROUBLE, traced, _ -> {});
        stock = new SimulatedStock(network, skew(), 4 + random.nextInt(10), 0);
        var provider = new SimulatedProvider(network, random.nextBoolean(), _ -> {});
        orders = new SimulatedOrders(network, skew(), World.SETTINGS, provider, this::changed);
        var coupons = new SimulatedCoupons(network, 0, START);
        var decider = new Decider(World.TIMES, new ChargeSettings(1));
        orchestrator = new SimulatedOrchestrator(network, skew(), decider, stock, coupons, orders);
        var plan =
                new SalePlan(
                        "Spring",
                        WINE,
                        3 + random.nextInt(6),
                        null,
                        START.plus(network.some(20_000)),
                        START.plusSeconds(60 + random.nextInt(120)),
                        3,
                        false,
                        null,
                        List.of(),
                        null,
                        Safeguards.NONE,
                        null,
                        List.of(),
                        0,
                        null);
        var leftover =
                kind == SaleKind.RELEASE || random.nextBoolean()
                        ? Leftover.FOR_SALE
                        : new Leftover(Leftover.Destination.STAFF, null);
        sale =
                new SimulatedSale(
                        network,
                        orders,
                        stock,
                        Sale.planned(EVENT, kind, plan, leftover, START),
                        this::nothingIsPromisedTwice);
        stock.answersTo(orchestrator, sale);
        orders.tells(orchestrator, stock);
    }

    /// @return what has happened to the sale and its orders
    /// @throws Violation if an invariant is broken
    Set<String> live() {

        if (!sale.current().isRelease()) {
            network.act(() -> sale.change(this::changeTheList));
        }
        if (random.nextInt(3) == 0) {
            network.at(
                    START.plus(network.some(200_000)), () -> network.act(this::theMerchantEndsIt));
        }
        for (int i = 0; i < 30; i++) {
            network.at(START.plus(network.some(220_000)), () -> network.act(this::somebodyActs));
        }
        hasTill = random.nextInt(3) == 0;
        if (hasTill) {
            for (int i = 0; i < 3; i++) {
                network.at(
                        START.plus(network.some(220_000)), () -> network.act(this::theTillSells));
            }
        }
        if (random.nextInt(4) == 0) {
            network.brokerIsDown(START.plus(network.some(150_000)), network.some(120_000));
        }
        network.at(
                START.plus(TROUBLE),
                () -> network.act(() -> sale.change(it -> it.closing().choose(Leftover.FOR_SALE))));
        tick();
        network.runUntil(START.plus(LIFE));
        nothingIsLost();
        everybodyWasTold();
        aCancellationLeavesNothing();
        Set<String> happened = new HashSet<>();
        sale.orders()
                .forEach(order -> happened.add(order.origin() + " " + SimulatedSale.state(order)));
        if (sale.current().deletedAt() != null) {
            happened.add("deleted");
        }
        if (sale.current().shrinkage().taken() > 0) {
            happened.add("sold at the counter");
        }
        if (broken > 0) {
            happened.add("written off");
        }
        if (sale.current().shrinkage().givenBack() > 0) {
            happened.add("given back");
        }
        sale.notices().forEach(notice -> happened.add(notice.getClass().getSimpleName()));
        return happened;
    }

    private void tick() {
        // The merchant repeats the request if order-service has died before its commit.
        if (sale.current().requests() == 0 && sale.current().status() == SaleStatus.SCHEDULED) {
            network.act(() -> sale.change(LockedSale::schedule));
        }
        List.<Supplier<Following>>of(
                        orchestrator::tick,
                        orders::tick,
                        orders::tickCalls,
                        orders::tickReductions,
                        stock::tick,
                        sale::tick)
                .forEach(network::act);
        if (!network.isTroubled() || random.nextInt(3) == 0) {
            network.act(sale.pool::write);
        }
        if (network.isTroubled() || !isOver()) {
            network.after(TICK, this::tick);
        }
    }

    private boolean isOver() {
        return sale.current().status() == SaleStatus.CLOSED
                && (sale.current().cancellation() == null
                        || sale.current().cancellation().isFinished())
                && orders.isSettled()
                && orchestrator.sagas().stream().allMatch(Saga::isEnded);
    }

    private Following somebodyActs() {
        var customer = customer(random.nextInt(CUSTOMERS));
        int quantity = 1 + random.nextInt(3);
        return switch (random.nextInt(24)) {
            case 0 -> sale.change(this::askForMore);
            case 1 -> stock.receive(quantity);
            case 2 -> aStrangerOrders(quantity);
            case 3 -> cancelAnOrder();
            case 4 -> sale.change(it -> shrink(it, quantity));
            case 5, 6, 7 -> cancelOneUnit();
            default ->
                    sale.current().isRelease()
                            ? inARelease(customer, quantity)
                            : inAnAllocation(customer, quantity);
        };
    }

    /// The bottles of paid orders are left to the histories.
    private Following theTillSells() {
        int units = Math.min(1 + random.nextInt(4), stock.onHand(WINE));
        soldAtCounter += units;
        return units == 0 ? Following.nothing() : stock.sellAtCounter(WINE, units);
    }

    private Following inARelease(CustomerId customer, int quantity) {
        return sale.hasLiveOrder(customer)
                ? sale.wish(customer, quantity)
                : sale.pool.enter(customer, quantity);
    }

    private Following inAnAllocation(CustomerId customer, int quantity) {
        return switch (random.nextInt(16)) {
            case 0, 1 -> sale.change(this::changeTheList);
            case 2 -> sale.change(it -> it.list().give(customer, quantity, STAFF));
            case 3 -> sale.changeShare(customer, LockedShare::decline);
            case 4, 5, 6, 7 -> sale.changeShare(customer, it -> it.wish(random.nextInt(4)));
            default -> sale.changeShare(customer, it -> take(it, customer, quantity));
        };
    }

    private Following theMerchantEndsIt() {
        return switch (random.nextInt(4)) {
            case 0 -> {
                isClosedEarly = true;
                yield sale.change(LockedSale::close);
            }
            case 1 -> sale.change(it -> it.cancelling().delete(STAFF));
            default -> sale.change(it -> it.cancelling().cancel("Corked."));
        };
    }

    private void changeTheList(LockedSale locked) {
        SequencedMap<CustomerId, Integer> list = new LinkedHashMap<>();
        for (int i = 0; i < CUSTOMERS; i++) {
            list.put(customer(random.nextInt(CUSTOMERS)), random.nextInt(3));
        }
        locked.list().replace(list, STAFF);
    }

    private void askForMore(LockedSale locked) {
        var it = locked.current().plan();
        locked.planning()
                .replan(
                        new SalePlan(
                                it.name(),
                                WINE,
                                it.quantity() + 2,
                                it.price(),
                                it.startsAt(),
                                it.endsAt().plusSeconds(10),
                                it.perCustomer(),
                                false,
                                null,
                                List.of(),
                                null,
                                Safeguards.NONE,
                                null,
                                List.of(),
                                0,
                                null));
    }

    /// Bottles break, or the merchant wants them for the shelf.
    private void shrink(LockedSale locked, int units) {
        var plan = locked.current().plan();
        if (random.nextBoolean() && !hasTill) {
            broken += locked.planning().writeOff(units, "Dropped").isEmpty() ? units : 0;
        } else if (plan.quantity() > units) {
            locked.planning().replan(plan.withQuantity(plan.quantity() - units));
        }
    }

    /// A customer without an order gets the share, whatever the others have done.
    private void take(LockedShare locked, CustomerId customer, int quantity) {
        boolean isTheirs =
                sale.current().offersShares(orders.now())
                        && sale.shares().stream()
                                .anyMatch(it ->
                                        it.customerId().equals(customer)
                                                && !it.removed()
                                                && it.quantity() >= quantity)
                        && sale.draws().stream()
                                .noneMatch(it ->
                                        it.customerId().equals(customer)
                                                && it.action() == Action.TAKEN
                                                && it.state() != Draw.State.ENDED);
        var result = locked.take(quantity, null);
        require(
                !isTheirs || result instanceof Placing.Placed,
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
                        Checkout.NONE,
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

    private Following cancelOneUnit() {
        var large = sale.orders().stream().filter(it -> it.units() > 1).toList();
        var why = new Order.Cancellation(CancelReason.CUSTOMER_REQUEST, null);
        return large.isEmpty()
                ? Following.nothing()
                : orders.change(
                        large.get(random.nextInt(large.size())).id(),
                        it -> it.reductions().cancel(List.of(new OrderLine(WINE, 1)), why));
    }

    private void changed(Order order) {
        // A sale can place an order before it hears that the till has sold its units.
        require(
                soldAtCounter > 0
                        || order.saleId() == null
                        || order.status() != OrderStatus.STOCK_OUT,
                order.id() + " did not get the units that it was promised");
        if (order.status() == OrderStatus.NOTPAYED && random.nextInt(3) > 0) {
            network.after(
                    network.some(30_000), () -> network.act(() -> orders.pay(order.id(), Card.OK)));
        }
    }

    private void nothingIsPromisedTwice() {
        var current = sale.current();
        require(
                stock.gone() + stock.held() >= broken + soldAtCounter + stock.withOrders(),
                "a broken unit is for sale");

        int promised = 0;
        boolean isWishOpen = false;
        for (var share : sale.shares()) {
            var customer = share.customerId();
            int taken = sale.ordered(customer, OrderOrigin.SHARE);
            int granted = sale.ordered(customer, OrderOrigin.WISH);
            int given = sale.ordered(customer, OrderOrigin.STAFF);
            require(
                    taken <= share.quantity() && granted <= share.wished(),
                    share + " has too much");

            promised += share.quantity() + given;
            isWishOpen |= granted < share.wished() && !hasLapsed(customer);
        }
        int quantity = current.plan().quantity();
        // The orders whose units the till has sold count until they have ended.
        require(
                sale.unitsInOrders() <= quantity + current.shrinkage().taken(),
                sale.unitsInOrders() + " units are ordered");
        require(
                sale.pool.quantity() == 0 || sale.pool.quantity() == quantity,
                "the pool has " + sale.pool.quantity());
        for (var wish : sale.wishes()) {
            require(
                    sale.ordered(wish.customerId(), OrderOrigin.WISH) <= wish.quantity(),
                    wish + " has too much");
        }
        require(
                current.status().isOver() || promised <= quantity,
                promised + " units are promised");
        boolean hasJustEnded =
                current.status() == SaleStatus.RETURNING && before != current.status();
        boolean hadUnits = before != SaleStatus.SCHEDULED && before != SaleStatus.ALLOTTING;
        isWishOpen |= !sale.lockNextWishes(1).isEmpty();
        require(
                !hasJustEnded
                        || !hadUnits
                        || current.cancellation() != null
                        || sale.unitsInOrders() >= quantity - current.shrinkage().lacking()
                        || !isWishOpen,
                "units left although they were wished for");
        before = current.status();
    }

    private boolean hasLapsed(CustomerId customer) {
        return sale.draws().stream()
                .anyMatch(it ->
                        it.customerId().equals(customer)
                                && it.action() == Action.GRANTED
                                && (it.state() == Draw.State.ENDED
                                        || orders.get(it.orderId()).units() < it.ordered()));
    }

    private void nothingIsLost() {
        require(isOver(), "it has not ended: " + sale.current());
        int sold =
                orders.all().stream()
                        .filter(it -> !it.status().isEnded())
                        .mapToInt(Order::units)
                        .sum();
        int kept =
                sale.orders().stream()
                        .filter(it -> !it.status().isEnded())
                        .mapToInt(Order::units)
                        .sum();
        require(sale.unitsInOrders() == kept, "the sale counts units that its orders gave back");
        require(stock.held() == 0, stock.held() + " units are still held");
        require(
                stock.gone() == sold + broken + soldAtCounter,
                stock.gone() + " units are gone, " + sold + " sold, " + broken + " broken");
    }

    private void aCancellationLeavesNothing() {
        if (sale.current().cancellation() != null) {
            var told =
                    sale.notices().stream()
                            .filter(it -> it instanceof QueueEvent.SaleCalledOff)
                            .map(QueueEvent::customerId)
                            .toList();
            for (var order : sale.orders()) {
                require(order.status().isEnded(), order.id() + " has outlived its cancelled sale");
                require(told.contains(order.customerId()), order.customerId() + " was not told");
            }
        }
    }

    /// Mails with the same ticket would be taken for one.
    private void everybodyWasTold() {
        var notices = sale.notices();
        long mails =
                notices.stream()
                        .map(it -> List.of(it.customerId(), it.ticket(), it.getClass()))
                        .distinct()
                        .count();
        require(mails == notices.size(), "two mails would be taken for one");
        for (var share : sale.shares()) {
            int told =
                    notices.stream()
                            .filter(it -> it.customerId().equals(share.customerId()))
                            .reduce(0, SaleWorld::quantityAfter, (_, later) -> later);
            require(
                    sale.current().offers().sentAt() == null
                            || share.removed()
                            || (isClosedEarly && told == 0)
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
