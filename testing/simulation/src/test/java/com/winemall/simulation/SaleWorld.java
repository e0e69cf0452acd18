package com.winemall.simulation;

import static com.winemall.simulation.SimulatedStock.SALE;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.orchestrator.saga.ChargeSettings;
import com.winemall.orchestrator.saga.Decider;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.order.sales.core.allocation.AllocationLogEntry.Action;
import com.winemall.order.sales.core.allocation.AllocationOrder;
import com.winemall.order.sales.core.allocation.Share;
import com.winemall.order.sales.core.ballot.BallotStage;
import com.winemall.order.sales.core.rules.LockedSale;
import com.winemall.order.sales.core.rules.NewAllocationList;
import com.winemall.order.sales.core.rules.OfferRules;
import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Beacon;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Safeguards;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.core.shares.AllocationOrderResult;
import com.winemall.order.sales.core.shares.LockedShare;
import com.winemall.simulation.SimulatedProvider.Card;
import com.winemall.simulation.SimulatedService.Following;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;

/// One simulated release, allocation or ballot of one to three wines, with one seed. Customers
/// enter, request more, pay, cancel or sleep. The merchant changes, shrinks, closes, cancels or
/// deletes the sale, and strangers order the same wine, during all kinds of failures. Every other
/// ballot also has [SteeringStaff].
final class SaleWorld {

    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration FAULT_PERIOD = Duration.ofMinutes(4);
    private static final Duration LIFE = Duration.ofHours(1);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final int CUSTOMERS = 5;
    private static final String STAFF = "merchant";
    private static final String CORKED = "Corked.";

    private final Random random;
    private final Network network;
    private final SimulatedStock stock;
    private final SimulatedOrders orders;
    private final SimulatedOrchestrator orchestrator;
    private final SimulatedSale sale;
    private final BallotInvariantChecker ballotInvariants;
    private final AllocationEdits edits = new AllocationEdits(STAFF);
    private final Map<SaleId, SaleStatus> statuses = new HashMap<>();

    /// Null unless this is a ballot whose staff try to steer it.
    private SteeringStaff staff;

    private int noticesSeen;
    private int strangers;
    private boolean isClosedEarly;

    /// The units that were reported to the merchant as written off.
    private final Map<ProductId, Integer> writtenOff = new HashMap<>();

    private final Map<ProductId, Integer> soldAtPos = new HashMap<>();
    private final Map<ProductId, Integer> voided = new HashMap<>();

    SaleWorld(SaleKind kind, long seed, boolean traced) {
        random = new Random(seed);
        network = new Network(random, START, FAULT_PERIOD, traced, _ -> {});
        stock = new SimulatedStock(network, skew());
        var provider = new SimulatedProvider(network, random.nextBoolean(), _ -> {});
        orders = new SimulatedOrders(network, skew(), World.SETTINGS, provider, this::changed);
        var coupons = new SimulatedCoupons(network, 0, START);
        var decider = new Decider(World.TIMES, new ChargeSettings(1));
        orchestrator = new SimulatedOrchestrator(network, skew(), decider, stock, coupons, orders);
        sale = new SimulatedSale(network, orders, stock, planOffer(kind), this::afterTransaction);
        ballotInvariants = new BallotInvariantChecker(sale, orders);
        stock.repliesTo(orchestrator, sale);
        orders.sendsTo(orchestrator);
    }

    private Offer planOffer(SaleKind kind) {
        var start = START.plus(network.some(20_000));
        var end = START.plusSeconds(60 + random.nextInt(120));
        int minimum = random.nextInt(4) == 0 ? 2 + random.nextInt(3) : 0;
        int wines = 1 + random.nextInt(3);
        var ballot = kind == SaleKind.BALLOT ? planBallot(start) : null;
        // A short time to pay lets a ballot pass its bottles on several times.
        var timeToPay = ballot != null && random.nextBoolean() ? Duration.ofSeconds(20) : null;
        List<Sale> items = new ArrayList<>();
        for (int i = 0; i < wines; i++) {
            var wine = new ProductId(new UUID(0, 1 + i));
            stock.add(wine, "Wine " + i, SimulatedStock.PRICE, 1, 4 + random.nextInt(10));
            var plan =
                    new SalePlan(
                            "Spring",
                            wine,
                            3 + random.nextInt(6),
                            null,
                            start,
                            end,
                            3,
                            false,
                            null,
                            List.of(),
                            timeToPay,
                            Safeguards.NONE,
                            null,
                            List.of(),
                            minimum,
                            ballot);
            var leftover =
                    kind != SaleKind.ALLOCATION || random.nextBoolean()
                            ? Leftover.FOR_SALE
                            : new Leftover(Leftover.Destination.STAFF, null);
            var id = i == 0 ? SALE : new SaleId(new UUID(1, i));
            items.add(Sale.planned(id, new Sale.Item(SALE, i), kind, plan, leftover, START));
        }
        return new Offer(items);
    }

    private BallotTerms planBallot(Instant start) {
        var round = random.nextBoolean() ? new Beacon.Round("c4", "ab", "test", 0, 3, 7) : null;
        var winsMax = random.nextBoolean() ? Integer.valueOf(1 + random.nextInt(2)) : null;
        return new BallotTerms(
                start.plusSeconds(30),
                start.plusSeconds(32),
                start.plusSeconds(35),
                winsMax,
                round);
    }

    private void theBeaconResponds() {
        if (sale.isBallotRunning() && !sale.ballot.progress().hasBeenDrawn()) {
            if (sale.ballot.progress().stage(sale.offer(), orders.now())
                    == BallotStage.AWAITING_BEACON) {
                network.act(() ->
                        sale.changeBallot(it ->
                                it.receive(
                                        new Beacon.Value(
                                                7, Long.toHexString(random.nextLong()), "51"))));
            }
            network.after(TICK, this::theBeaconResponds);
        }
    }

    /// @return what has happened to the sale and its orders
    /// @throws Violation if an invariant is broken
    Set<String> live() {

        if (sale.current().isBallot()) {
            for (int i = 0; i < 10; i++) {
                var customer = customer(i);
                network.at(
                        START.plus(network.some(60_000)),
                        () ->
                                network.act(() ->
                                        inABallot(anyItem(), customer, 1 + random.nextInt(3))));
            }
            network.at(START.plus(network.some(150_000)), this::theBeaconResponds);
            if (random.nextBoolean()) {
                letStaffSteer();
            }
        }
        if (sale.current().isAllocation()) {
            network.act(() -> sale.changeOffer(it -> edits.changeTheList(it, randomList())));
        }
        if (random.nextInt(3) == 0) {
            network.at(
                    START.plus(network.some(200_000)), () -> network.act(this::theMerchantEndsIt));
        }
        if (sale.items().size() > 1 && random.nextBoolean()) {
            network.at(START.plus(network.some(200_000)), () -> network.act(this::callOneWineOff));
        }
        for (int i = 0; i < 30; i++) {
            network.at(START.plus(network.some(220_000)), () -> network.act(this::randomAction));
        }
        if (random.nextInt(3) == 0) {
            for (int i = 0; i < 3; i++) {
                network.at(START.plus(network.some(220_000)), () -> network.act(this::thePosSells));
            }
        }
        if (random.nextInt(4) == 0) {
            network.brokerIsDown(START.plus(network.some(150_000)), network.some(120_000));
        }
        network.at(
                START.plus(FAULT_PERIOD),
                () -> network.act(() -> sale.change(it -> it.closing().choose(Leftover.FOR_SALE))));
        tick();
        network.runUntil(START.plus(LIFE));
        require(isOver(), "it has not ended: " + sale.offer());
        sale.items().forEach(this::nothingIsLost);
        sale.items().forEach(this::everybodyWasNotified);
        sale.items().forEach(this::aCancellationLeavesNothing);
        var occurred = occurred();
        if (sale.current().isBallot()) {
            occurred.addAll(ballotInvariants.check());
        }
        return occurred;
    }

    private void letStaffSteer() {
        staff =
                new SteeringStaff(
                        random,
                        network,
                        sale,
                        orders,
                        stock,
                        ballotInvariants,
                        (wine, units) -> voided.merge(wine, units, Integer::sum));
        for (int i = 0; i < 32; i++) {
            network.at(START.plus(network.some(220_000)), () -> network.act(staff::act));
        }
    }

    private Set<String> occurred() {
        Set<String> occurred = new HashSet<>();
        for (var item : sale.items()) {
            item.orders()
                    .forEach(order ->
                            occurred.add(order.terms().origin() + " " + item.state(order)));
            if (item.current().cancellation() != null
                    && item.orders().stream().anyMatch(it -> !it.status().isEnded())) {
                occurred.add("kept without a wine that was cancelled");
            }
            if (item.current().shrinkage().taken() > 0) {
                occurred.add("sold at the POS");
            }
            if (item.current().shrinkage().returned() > 0) {
                occurred.add("returned to stock");
            }
        }
        if (sale.current().deletedAt() != null) {
            occurred.add("deleted");
        }
        if (sale.ballot.lots.values().stream()
                .anyMatch(it -> it.won() == 0 && it.orderId() != null)) {
            occurred.add("next lot");
        }
        if (!writtenOff.isEmpty()) {
            occurred.add("written off");
        }
        if (sale.orders().stream()
                .anyMatch(it -> it.lines().size() > 1 && !it.status().isEnded())) {
            occurred.add("several wines paid");
        }
        sale.notices().forEach(notice -> occurred.add(notice.getClass().getSimpleName()));
        return occurred;
    }

    private void tick() {
        // The merchant retries the request if order-service has died before its commit.
        // Unlike the real tables, these have the sale before then, so one wine may have moved on.
        if (sale.offer().items().stream().anyMatch(SaleWorld::isUnscheduled)) {
            network.act(() ->
                    sale.change(it -> {
                        if (isUnscheduled(it.current())) {
                            it.schedule();
                        }
                    }));
        }
        List.<Supplier<Following>>of(
                        orchestrator::tick,
                        orders::tick,
                        orders::tickCalls,
                        orders::tickAdjustments,
                        stock::tick,
                        sale::tick)
                .forEach(network::act);
        settleRefundsOfTransfers();
        if (!network.injectsFaults() || random.nextInt(3) == 0) {
            network.act(sale.pool::write);
        }
        if (network.injectsFaults() || !isOver() || sale.isBallotDue()) {
            network.after(TICK, this::tick);
        }
    }

    private void settleRefundsOfTransfers() {
        for (var order : sale.orders()) {
            orders.refundsOf(order.id()).stream()
                    .filter(it -> it.state() == RefundState.DUE)
                    .forEach(due ->
                            network.act(() ->
                                    orders.change(
                                            order.id(),
                                            it ->
                                                    it.refunds()
                                                            .settle(
                                                                    due.id(),
                                                                    "By transfer",
                                                                    STAFF))));
        }
    }

    private static boolean isUnscheduled(Sale item) {
        return item.requests() == 0 && item.status() == SaleStatus.SCHEDULED;
    }

    private boolean isOver() {
        return sale.offer().items().stream()
                        .allMatch(it ->
                                it.status() == SaleStatus.CLOSED
                                        && (it.cancellation() == null
                                                || it.cancellation().isFinished()))
                && !sale.isBallotRunning()
                && orders.isSettled()
                && orchestrator.sagas().stream().allMatch(Saga::isEnded);
    }

    private Following randomAction() {
        var customer = customer(random.nextInt(CUSTOMERS));
        int quantity = 1 + random.nextInt(3);
        var item = anyItem();
        return switch (random.nextInt(24)) {
            case 0 -> increaseQuantity(item);
            case 1 -> stock.receive(item.wine(), quantity);
            case 2 -> aStrangerOrders(item.wine(), quantity);
            case 3 -> cancelAnOrder();
            case 4 -> sale.change(item, it -> shrink(it, quantity));
            case 5, 6, 7 -> cancelOneUnit(item);
            default ->
                    switch (sale.current().kind()) {
                        case RELEASE -> inARelease(item, customer, quantity);
                        case ALLOCATION -> inAnAllocation(item, customer, quantity);
                        case BALLOT -> inABallot(item, customer, quantity);
                    };
        };
    }

    private SimulatedItem anyItem() {
        return sale.items().get(random.nextInt(sale.items().size()));
    }

    /// Returns these units, and often one unit of another wine.
    private Map<SaleId, Integer> withOtherWines(SimulatedItem item, int quantity) {
        Map<SaleId, Integer> requested = new TreeMap<>(Map.of(item.id(), quantity));
        requested.putIfAbsent(anyItem().id(), 1);
        requested.putIfAbsent(anyItem().id(), 1);
        return requested;
    }

    /// The bottles of paid orders are left to the histories.
    private Following thePosSells() {
        var item = anyItem();
        var wine = item.wine();
        int units = Math.min(1 + random.nextInt(4), stock.onHand(wine));
        if (units == 0) {
            return Following.nothing();
        }
        soldAtPos.merge(wine, units, Integer::sum);
        var following = stock.sellAtPos(wine, units);
        // Staff write bottles off before the sale has received the POS sale.
        return random.nextInt(3) == 0
                ? following.and(sale.change(item, it -> writeOff(it, 1 + random.nextInt(2))))
                : following;
    }

    private Following inARelease(SimulatedItem item, CustomerId customer, int quantity) {
        return item.hasLiveOrder(customer)
                ? item.request(customer, quantity)
                : sale.pool.enter(customer, withOtherWines(item, quantity), random.nextBoolean());
    }

    private Following inABallot(SimulatedItem item, CustomerId customer, int quantity) {
        var requested = withOtherWines(item, quantity);
        return random.nextInt(8) == 0
                ? sale.withdrawFromBallot(customer)
                : sale.enterBallot(
                        customer,
                        sale.items().stream()
                                .map(it -> requested.getOrDefault(it.id(), 0))
                                .toList(),
                        random.nextBoolean());
    }

    private Following inAnAllocation(SimulatedItem item, CustomerId customer, int quantity) {
        return switch (random.nextInt(17)) {
            case 0, 1 -> sale.changeOffer(it -> edits.changeTheList(it, randomList()));
            case 2 -> sale.change(item, it -> edits.assign(it, customer, quantity));
            case 16 -> sale.changeOffer(it -> edits.saveTheListUnchanged(it, random.nextBoolean()));
            case 3 -> sale.changeShare(customer, SaleActionChecker::decline);
            case 4, 5, 6, 7 ->
                    sale.changeShare(
                            customer,
                            it -> SaleActionChecker.request(it, item.id(), random.nextInt(4)));
            case 8, 9 ->
                    sale.changeShare(
                            customer,
                            it -> SaleActionChecker.order(sale, it, customer, orders.now()));
            default ->
                    sale.changeShare(
                            customer, it -> take(it, customer, withOtherWines(item, quantity)));
        };
    }

    private Following theMerchantEndsIt() {
        return switch (random.nextInt(4)) {
            case 0 -> {
                isClosedEarly = true;
                yield sale.command(OfferRules::close);
            }
            case 1 -> sale.command(it -> it.delete(STAFF));
            default -> sale.changeOffer(it -> it.rules().cancel(CORKED));
        };
    }

    private Following callOneWineOff() {
        return sale.changeOffer(it -> it.rules().cancel(anyItem().id(), CORKED));
    }

    private NewAllocationList randomList() {
        SequencedMap<CustomerId, List<Integer>> list = new LinkedHashMap<>();
        for (int i = 0; i < CUSTOMERS; i++) {
            list.put(
                    customer(random.nextInt(CUSTOMERS)),
                    random.ints(sale.items().size(), 0, 3).boxed().toList());
        }
        return new NewAllocationList(list);
    }

    private Following increaseQuantity(SimulatedItem item) {
        var plans =
                sale.items().stream()
                        .map(it -> extended(it.current().plan(), it == item ? 2 : 0))
                        .toList();
        return sale.command(it -> it.replan(plans, _ -> Leftover.FOR_SALE, STAFF));
    }

    private static SalePlan extended(SalePlan it, int moreUnits) {
        return new SalePlan(
                it.name(),
                it.productId(),
                it.quantity() + moreUnits,
                it.price(),
                it.startsAt(),
                it.endsAt().plusSeconds(10),
                it.perCustomer(),
                false,
                null,
                List.of(),
                it.paymentWindow(),
                Safeguards.NONE,
                null,
                List.of(),
                it.minimumBottles(),
                it.ballot());
    }

    /// Bottles break, or the merchant wants them for the shelf.
    private void shrink(LockedSale locked, int units) {
        var plan = locked.current().plan();
        if (random.nextBoolean()) {
            writeOff(locked, units);
        } else if (plan.quantity() > units) {
            locked.planning().replan(plan.withQuantity(plan.quantity() - units));
        }
    }

    private void writeOff(LockedSale locked, int units) {
        if (locked.planning().writeOff(units, "Dropped").isEmpty()) {
            writtenOff.merge(locked.current().plan().productId(), units, Integer::sum);
        }
    }

    /// A customer without an order gets the share, whatever the others have done, but no more than
    /// the share and no less than the minimum.
    private void take(LockedShare locked, CustomerId customer, Map<SaleId, Integer> requested) {
        boolean hasOrder =
                sale.items().stream()
                        .flatMap(it -> it.draws().stream())
                        .anyMatch(it ->
                                it.customerId().equals(customer)
                                        && it.action() == Action.TAKEN
                                        && it.state() != AllocationOrder.State.ENDED);
        int all = sale.items().stream().mapToInt(it -> offered(it, customer)).sum();
        boolean isTheirs =
                requested.keySet().stream()
                                .allMatch(
                                        it -> requested.get(it) <= offered(sale.item(it), customer))
                        && requested.values().stream().mapToInt(it -> it).sum()
                                >= Math.min(all, sale.current().plan().minimumBottles());
        var result = SaleActionChecker.order(locked, requested);
        require(
                hasOrder || isTheirs == result instanceof AllocationOrderResult.Placed,
                customer + " asked for " + requested + ": " + result);
    }

    private int offered(SimulatedItem item, CustomerId customer) {
        return item.shares().stream()
                .filter(it -> it.customerId().equals(customer) && !it.removed())
                .filter(_ -> item.current().offersShares(orders.now()))
                .mapToInt(Share::quantity)
                .sum();
    }

    private Following aStrangerOrders(ProductId wine, int quantity) {
        var id = new UUID(5, ++strangers);
        return orders.place(
                Order.placed(
                        new OrderId(id),
                        new CustomerId(id),
                        List.of(LineItem.ordered(wine, quantity, null)),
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

    private Following cancelOneUnit(SimulatedItem item) {
        var large = item.orders().stream().filter(it -> it.bill().units() > 1).toList();
        var cancellation = new Order.Cancellation(CancelReason.CUSTOMER_REQUEST, null);
        return large.isEmpty()
                ? Following.nothing()
                : orders.change(
                        large.get(random.nextInt(large.size())).id(),
                        it ->
                                it.adjustments()
                                        .cancel(
                                                List.of(new OrderLine(item.wine(), 1)),
                                                cancellation));
    }

    private void changed(Order order) {
        // A sale can place an order before it learns that the POS has sold its units.
        require(
                order.lines().stream().anyMatch(it -> everAtPos(it.productId()) > 0)
                        || order.terms().saleId() == null
                        || order.status() != OrderStatus.STOCK_OUT,
                order.id() + " did not get the units that it was promised");
        require(
                !isCancelledWithOtherWines(order),
                order.id() + " has lost a wine that was not cancelled");
        if (staff != null
                && order.status() == OrderStatus.NOTPAYED
                && order.terms().saleId() != null
                && random.nextBoolean()) {
            network.after(
                    network.some(15_000),
                    () -> network.act(() -> staff.obstructPayment(order.id())));
        }
        if (order.status() == OrderStatus.NOTPAYED && random.nextInt(3) > 0) {
            network.after(
                    network.some(30_000), () -> network.act(() -> orders.pay(order.id(), Card.OK)));
        }
    }

    private boolean isCancelledWithOtherWines(Order order) {
        return order.progress().cancellation() != null
                && CORKED.equals(order.progress().cancellation().message())
                && order.bill().remainingLines().stream()
                        .anyMatch(it ->
                                sale.item(order.placement().itemOf(it)).current().cancellation()
                                        == null);
    }

    private void afterTransaction() {
        ballotInvariants.observe();
        sale.items().forEach(this::nothingIsPromisedTwice);
        var emails =
                sale.notices().stream()
                        .skip(noticesSeen)
                        // These two are about a single wine.
                        .filter(it -> !(it instanceof SaleNotice.AllocationRequestNotGranted))
                        .filter(it -> !(it instanceof SaleNotice.BallotWinReduced))
                        .map(it -> List.of(it.customerId(), it.getClass()))
                        .toList();
        noticesSeen = sale.notices().size();
        require(
                Set.copyOf(emails).size() == emails.size(),
                "a customer got an email for each wine");
        require(
                sale.items().stream().map(it -> it.current().plan().endsAt()).distinct().count()
                        == 1,
                "the wines end at different times");
    }

    /// A sale may receive a void before the POS sale that it voids.
    private int everAtPos(ProductId wine) {
        return soldAtPos.getOrDefault(wine, 0) + voided.getOrDefault(wine, 0);
    }

    private int lost(SimulatedItem item) {
        return writtenOff.getOrDefault(item.wine(), 0) + soldAtPos.getOrDefault(item.wine(), 0);
    }

    private static int unitsOf(SimulatedItem item, Collection<Order> some) {
        return some.stream()
                .filter(it -> !it.status().isEnded())
                .flatMap(it -> it.lines().stream())
                .filter(it -> it.productId().equals(item.wine()))
                .mapToInt(LineItem::quantity)
                .sum();
    }

    private void nothingIsPromisedTwice(SimulatedItem item) {
        var current = item.current();
        // A write-off whose units the POS has taken is booked when its command arrives.
        int crossed =
                Math.min(
                        writtenOff.getOrDefault(item.wine(), 0) - stock.writtenOffBy(item.id()),
                        everAtPos(item.wine()));
        require(
                stock.gone(item.wine()) + stock.held(item.wine()) + crossed
                        >= lost(item) + stock.withOrders(item.wine()),
                "a broken unit is for sale");

        int promised = 0;
        boolean isRequestOpen = false;
        for (var share : item.shares()) {
            var customer = share.customerId();
            int taken = item.ordered(customer, OrderOrigin.SHARE);
            int granted = item.ordered(customer, OrderOrigin.ALLOCATION_REQUEST);
            int given = item.ordered(customer, OrderOrigin.STAFF);
            require(
                    taken <= share.quantity() && granted <= share.requested(),
                    share + " has too much");

            promised += share.quantity() + given;
            isRequestOpen |= granted < share.requested() && !hasLapsed(item, customer);
        }
        int quantity = current.plan().quantity();
        // The orders whose units the POS has sold count until they have ended.
        require(
                item.unitsInOrders() <= quantity + current.shrinkage().taken(),
                item.unitsInOrders() + " units are ordered");
        require(
                sale.pool.quantity(item.id()) == 0 || sale.pool.quantity(item.id()) == quantity,
                "the pool has " + sale.pool.quantity(item.id()));
        for (var request : item.requests()) {
            require(
                    item.ordered(request.customerId(), OrderOrigin.ALLOCATION_REQUEST)
                            <= request.quantity(),
                    request + " has too much");
        }
        require(
                current.status().isOver() || promised <= quantity,
                promised + " units are promised");
        var before = statuses.getOrDefault(item.id(), SaleStatus.SCHEDULED);
        boolean hasJustEnded =
                current.status() == SaleStatus.RETURNING && before != current.status();
        boolean hadUnits = before != SaleStatus.SCHEDULED && before != SaleStatus.ALLOTTING;
        isRequestOpen |= !item.lockNextRequests(1).isEmpty();
        require(
                !hasJustEnded
                        || !hadUnits
                        || current.cancellation() != null
                        || item.unitsInOrders() >= quantity - current.shrinkage().shortfall()
                        || !isRequestOpen,
                "units left although they were requested");
        statuses.put(item.id(), current.status());
    }

    private boolean hasLapsed(SimulatedItem item, CustomerId customer) {
        return item.draws().stream()
                .anyMatch(it ->
                        it.customerId().equals(customer)
                                && it.action() == Action.GRANTED
                                && (it.state() == AllocationOrder.State.ENDED
                                        || item.lineOf(orders.get(it.orderId())).quantity()
                                                < it.ordered()));
    }

    private void nothingIsLost(SimulatedItem item) {
        int sold = unitsOf(item, orders.all()) + item.writtenOffInOrders();
        int kept = unitsOf(item, item.orders()) + item.writtenOffInOrders();
        require(item.unitsInOrders() == kept, "the sale counts units that its orders released");
        require(stock.held(item.wine()) == 0, stock.held(item.wine()) + " units are still held");
        require(
                stock.gone(item.wine()) == sold + lost(item),
                stock.gone(item.wine())
                        + " units are gone, "
                        + sold
                        + " sold, "
                        + lost(item)
                        + " lost");
    }

    private void aCancellationLeavesNothing(SimulatedItem item) {
        if (item.current().cancellation() != null) {
            var notified =
                    sale.notices().stream()
                            .filter(it -> it instanceof SaleNotice.SaleCancelled)
                            .map(SaleNotice::customerId)
                            .toList();
            for (var order : item.orders()) {
                require(
                        order.status().isEnded() || item.lineOf(order).quantity() == 0,
                        order.id() + " has outlived its cancelled sale");
                require(
                        notified.contains(order.customerId()),
                        order.customerId() + " was not notified");
            }
        }
    }

    /// Emails with the same ticket would be taken for one.
    private void everybodyWasNotified(SimulatedItem item) {
        var notices = sale.notices();
        long emails =
                notices.stream()
                        .map(it ->
                                List.of(it.saleId(), it.customerId(), it.ticket(), it.getClass()))
                        .distinct()
                        .count();
        require(emails == notices.size(), "two emails would be taken for one");
        for (var share : item.shares()) {
            int notified =
                    notices.stream()
                            .filter(it -> it.customerId().equals(share.customerId()))
                            .reduce(
                                    0,
                                    (before, it) -> quantityAfter(item, before, it),
                                    (_, later) -> later);
            require(
                    item.current().offers().sentAt() == null
                            || share.removed()
                            || (isClosedEarly && notified == 0)
                            || notified == share.quantity(),
                    share + " was notified: " + notified);
        }
    }

    private static int quantityAfter(SimulatedItem item, int before, SaleNotice notice) {
        return switch (notice) {
            case SaleNotice.AllocationOffered offer ->
                    offer.shares().stream()
                            .filter(it -> it.productId().equals(item.wine()))
                            .mapToInt(SaleNotice.OfferedShare::quantity)
                            .findAny()
                            .orElse(before);
            // The list of a wine stays as it was when the wine was cancelled.
            case SaleNotice.AllocationWithdrawn it -> {
                var cancellation = item.current().cancellation();
                yield cancellation != null && !it.at().isBefore(cancellation.requestedAt())
                        ? before
                        : 0;
            }
            default -> before;
        };
    }

    static void require(boolean holds, String otherwise) {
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
