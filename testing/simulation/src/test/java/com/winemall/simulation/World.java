package com.winemall.simulation;

import static com.winemall.simulation.SimulatedStock.PRICE;
import static com.winemall.simulation.SimulatedStock.SALE;
import static com.winemall.simulation.SimulatedStock.WINE;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.orchestrator.saga.ChargeSettings;
import com.winemall.orchestrator.saga.Decider;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.SagaMessage.OperatorAction;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.SagaTimes;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.fulfilment.Store;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.order.orders.core.order.Placement;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentSettings;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.order.orders.core.rules.CancellationOutcome;
import com.winemall.order.orders.core.rules.FulfilmentRules;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OfflinePaymentRules;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.product.stock.core.Hold.State;
import com.winemall.settings.delivery.Tariff;
import com.winemall.settings.law.ConsumerLaw;
import com.winemall.settings.sections.TimesToPay;
import com.winemall.settings.sections.Vat;
import com.winemall.simulation.SimulatedProvider.Card;
import com.winemall.simulation.SimulatedService.Following;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One simulated shop with one seed. A few customers want the same few bottles and share a coupon
/// or a discount code. For three minutes there are all kinds of failures. In the end, every order
/// must be consistent.
final class World {

    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration FAULT_PERIOD = Duration.ofMinutes(3);
    private static final Duration LIFE = Duration.ofMinutes(25);
    private static final Duration SILENCE = Duration.ofHours(1);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration PAYMENT_WINDOW = Duration.ofSeconds(60);
    private static final Duration WAIT_MAX = Duration.ofMinutes(6);

    static final SagaTimes TIMES =
            new SagaTimes(
                    Duration.ofSeconds(8),
                    Duration.ofSeconds(2),
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(60));

    static final OrderTimes ORDER_TIMES =
            new OrderTimes(WAIT_MAX, Duration.ofSeconds(30), Duration.ofSeconds(60));
    private static final List<Card> CARDS =
            List.of(
                    Card.OK,
                    Card.OK,
                    Card.OK,
                    Card.OK,
                    Card.DECLINED,
                    Card.SLOW,
                    Card.UNAVAILABLE,
                    Card.LOST_REPLY);
    private static final long CHARGE_MIN = 100;
    private static final long DELIVERY_COST = 3_000;
    private static final long DELIVERY_FREE_FROM = 3 * PRICE;
    private static final LocalizedText SEOUL = LocalizedText.of("Seoul", "서울");
    static final Store STORE =
            new Store(new StoreId(new UUID(0, 3)), SEOUL, SEOUL, SEOUL, "104-81-00000");
    static final Fulfilment TO_ADDRESS =
            Fulfilment.delivery(new Fulfilment.Address("Kim", "010", "04524", "Seoul", null, "KR"));
    private static final Order.Cancellation BY_CUSTOMER =
            new Order.Cancellation(CancelReason.CUSTOMER_REQUEST, null);
    private static final String PICKUP_CODE = "012345";
    static final OrderSettings SETTINGS =
            new OrderSettings(
                    ORDER_TIMES,
                    new TimesToPay(PAYMENT_WINDOW, PAYMENT_WINDOW.multipliedBy(2)),
                    new FulfilmentSettings(
                            true,
                            true,
                            Duration.ofSeconds(60),
                            List.of(STORE),
                            Tariff.flat(DELIVERY_COST, DELIVERY_FREE_FROM, List.of())),
                    new PaymentSettings(CHARGE_MIN, Duration.ofSeconds(10)),
                    SimulatedProvider.WON,
                    new ConsumerLaw("KR", ZoneOffset.UTC, 7),
                    new Vat(null));

    private final Random random;
    private final ReceivedOutcomes outcomes = new ReceivedOutcomes();
    private final Network network;
    private final SimulatedStock stock;
    private final SimulatedCoupons coupons;
    private final SimulatedProvider provider;
    private final SimulatedOrders orders;
    private final SimulatedOrchestrator orchestrator;
    private final long couponValue;
    private final boolean usesDiscountCode;
    private final Map<OrderId, Integer> orderedUnits = new HashMap<>();

    /// Their customers were notified that they are cancelled.
    private final Set<OrderId> cancelled = new HashSet<>();

    /// The money that staff have received for each order, less what they have paid back.
    private final Map<OrderId, Long> cash = new HashMap<>();

    /// Planned actions of people, and webhooks that are not settled.
    private int plans;

    private int soldAtPos;

    private final ProviderVisits visits;

    World(long seed, boolean traced) {
        this.random = new Random(seed);
        this.network = new Network(random, START, FAULT_PERIOD, traced, outcomes::receive);
        int units = 1 + random.nextInt(6);
        this.stock = new SimulatedStock(network, skew(), units, random.nextInt(units + 1) / 2);
        this.usesDiscountCode = seed % 3 == 0;
        this.couponValue = random.nextInt(5) == 0 ? 3 * PRICE : 1_000;
        this.coupons =
                new SimulatedCoupons(
                        network,
                        couponValue,
                        START.plus(
                                random.nextInt(3) == 0
                                        ? network.some(200_000)
                                        : Duration.ofDays(1)));
        this.provider = new SimulatedProvider(network, random.nextInt(3) == 0, this::mayBeCharged);
        this.orders = new SimulatedOrders(network, skew(), SETTINGS, provider, this::statusChanged);
        this.orchestrator =
                new SimulatedOrchestrator(
                        network,
                        skew(),
                        new Decider(TIMES, new ChargeSettings(CHARGE_MIN)),
                        stock,
                        coupons,
                        orders);
        this.visits = new ProviderVisits(network, orders, provider, stock);
        orders.triggers(this::orderChanged);
        stock.repliesTo(orchestrator, orders);
        coupons.repliesTo(orchestrator);
        orders.sendsTo(orchestrator);
    }

    /// @throws Violation if an invariant is broken
    void live() {
        int customers = 2 + random.nextInt(6);
        for (int i = 0; i < customers; i++) {
            plan(START.plus(network.some(120_000)), this::placeRandomOrder);
        }
        if (random.nextInt(4) == 0) {
            // Often longer than a payment window.
            network.brokerIsDown(START.plus(network.some(120_000)), network.some(200_000));
        }
        if (random.nextInt(4) == 0) {
            provider.isDown(START.plus(network.some(120_000)), network.some(90_000));
        }
        perhaps(30, 150, this::thePosSells);
        var life = LIFE;
        if (random.nextInt(50) == 0) {
            provider.isSilent(START.plus(network.some(120_000)), SILENCE);
            life = life.plus(SILENCE);
        }
        plan(START.plus(network.some(200_000)), () -> stock.endSale().send(network, false));
        tick();
        network.runUntil(START.plus(life));
        checkInvariants();
    }

    /// How the orders ended.
    Set<String> endings() {
        return Stream.concat(orders.all().stream().map(this::ending), visits.endings())
                .collect(Collectors.toSet());
    }

    private String ending(Order order) {
        var account = provider.accountOf(order.id());
        boolean isKept = !order.status().isEnded();
        return (isKept ? order.status() : order.progress().reason())
                + (isKept && stock.holdOf(order.id()).isBackorder() ? " after a backorder" : "")
                + (isKept && lostItsCoupon(order) ? " at the full price" : "")
                + (isKept && orders.paymentOf(order.id()).amount() == 0 ? " for nothing" : "")
                + (cash.containsKey(order.id()) ? " with cash" : "")
                + (order.terms().saleId() == null ? "" : " of a sale")
                + (account.wasVoided ? ", voided" : "")
                + (account.refunded > 0 ? ", refunded" : "");
    }

    /// Others used it while the order waited.
    private boolean lostItsCoupon(Order order) {
        return order.checkout().promoCode() != null
                && !outcomes.hasDiscount(order.id())
                && stock.holdOf(order.id()).isBackorder();
    }

    List<String> trace() {
        return network.trace();
    }

    private void tick() {
        List.<Supplier<Following>>of(
                        orchestrator::tick,
                        orders::tick,
                        orders::tickAdjustments,
                        orders::tickCalls,
                        this::staffRepay,
                        stock::tick)
                .forEach(network::act);
        if (random.nextInt(120) == 0) {
            stock.receive(1).send(network, false);
        }
        if (network.injectsFaults() || !isQuiet()) {
            network.after(TICK, this::tick);
        }
    }

    /// Polling jobs can stop.
    private boolean isQuiet() {
        return plans == 0
                && orders.all().stream().allMatch(it -> it.offline().surplus() == 0)
                && orders.isSettled()
                && orchestrator.sagas().stream().allMatch(Saga::isEnded);
    }

    // People.

    private Order anOrder(OrderId id, LineItem line) {
        boolean hasCoupon = random.nextInt(3) == 0;
        var code =
                usesDiscountCode
                        ? SimulatedCoupons.DISCOUNT_CODE
                        : SimulatedCoupons.CODE.readable();
        var customer = hasCoupon ? aCouponUser() : new CustomerId(id.value());
        if (random.nextInt(4) == 0) {
            var terms =
                    new Placement.Terms(
                            OrderOrigin.ADMISSION, WhenOutOfStock.CANCEL, SALE, null, 0);
            return Order.ofSale(id, customer, List.of(line), terms, ORDER_TIMES, orders.now());
        }
        return Order.placed(
                id,
                customer,
                List.of(line),
                random.nextInt(3) == 0 ? WhenOutOfStock.BACKORDER : WhenOutOfStock.CANCEL,
                hasCoupon
                        ? new Checkout(
                                code, customer.toString(), null, null, null, null, null, null)
                        : Checkout.NONE,
                random.nextInt(3) == 0 ? null : TO_ADDRESS,
                ORDER_TIMES,
                orders.now());
    }

    private CustomerId aCouponUser() {
        var users = SimulatedCoupons.CODE_USERS;
        return usesDiscountCode
                ? users.get(orderedUnits.size() % users.size())
                : SimulatedCoupons.OWNER;
    }

    private void placeRandomOrder() {
        var id = new OrderId(new UUID(1, orderedUnits.size()));
        var line = LineItem.ordered(WINE, 1 + random.nextInt(3), null);
        orderedUnits.put(id, line.quantity());
        orders.place(anOrder(id, line)).send(network, false);

        var oneBottle = List.of(new OrderLine(WINE, 1));
        // Many cancellations coincide with a decision of the saga.
        perhaps(10, 3, () -> cancel(id));
        perhaps(15, 100, () -> cancel(id));
        perhaps(10, 200, () -> cancel(id));
        perhaps(20, 200, id, it -> it.adjustments().cancel(oneBottle, BY_CUSTOMER));
        perhaps(
                15,
                300,
                id,
                it ->
                        it.adjustments()
                                .refund(new AdjustOrder(oneBottle, null, "cork", null, true)));
        perhaps(
                10,
                300,
                id,
                it ->
                        it.adjustments()
                                .refund(new AdjustOrder(oneBottle, null, "broken", null, false)));
        perhaps(20, 70, id, it -> it.extension().request(false));
        perhaps(20, 200, id, it -> it.shipping().pack());
        perhaps(25, 200, id, it -> it.shipping().ship(new Shipment("Vine Post", "1")));
        perhaps(40, 300, id, it -> it.shipping().deliver());
        perhaps(10, 200, id, it -> it.holds().holdForReview());
        perhaps(50, 300, id, it -> it.holds().endReview());
        perhaps(40, 200, id, it -> it.pickup().ready(null, PICKUP_CODE));
        perhaps(60, 250, id, it -> it.pickup().collect(PICKUP_CODE, SimulatedCoupons.OWNER, "Lee"));
        perhaps(8, 20, () -> orchestrator.operate(id, OperatorAction.RETRY));
        perhaps(8, 20, () -> orchestrator.operate(id, OperatorAction.CANCEL));
        perhaps(8, 150, () -> orchestrator.operate(id, OperatorAction.CANCEL));
        if (random.nextInt(100) < 8) {
            perhaps(100, 20, () -> orchestrator.operate(id, OperatorAction.PAUSE));
            plan(
                    network.now().plusSeconds(20 + random.nextInt(60)),
                    () -> orchestrator.operate(id, OperatorAction.RESUME).send(network, false));
        }
    }

    /// The bottles of paid orders are left to the histories.
    private Following thePosSells() {
        int units = Math.min(1 + random.nextInt(2), stock.onHand(WINE));
        soldAtPos += units;
        return units == 0 ? Following.nothing() : stock.sellAtPos(WINE, units);
    }

    private Following cancel(OrderId id) {
        return orders.change(
                id,
                it -> {
                    if (it.cancel(BY_CUSTOMER) instanceof CancellationOutcome.Done) {
                        cancelled.add(id);
                    }
                });
    }

    private void statusChanged(Order order) {
        var id = order.id();
        require(
                !order.stateBefore().progress().status().isEnded(),
                id,
                "had ended and is " + order.status());
        if (order.status() == OrderStatus.NOTPAYED) {
            canBePaid(order);
        } else if (order.stateBefore().progress().status() == OrderStatus.NOTPAYED
                && order.status().awaitsPayment()) {
            require(
                    (orders.paymentOf(id).isStatusCheckOnly() && visits.hasLeft(id))
                            || orders.now().isBefore(visits.deadlineOf(order)),
                    id,
                    "was paid after its deadline");
        } else if (order.status() == OrderStatus.TIMEOUT && random.nextInt(3) == 0) {
            plan(network.now().plus(network.some(3_000)), () -> paysInAnOpenWindow(order));
        }
    }

    private void orderChanged(Order order) {
        visits.check(order);
        if (order.deadline().isCustomerAtProvider() && visits.leaves(order)) {
            plan(network.now().plus(network.some(300_000)), () -> approves(order.id()));
        }
    }

    /// Half of the customers close the tab instead of returning to the shop.
    private void approves(OrderId id) {
        var order = orders.get(id);
        boolean returns = random.nextBoolean();
        if (order.status().isEnded()) {
            paysInAnOpenWindow(order);
        }
        visits.approves(order, returns, random.nextBoolean());
        if (returns) {
            network.act(() -> orders.pay(id, Card.RETURN));
        }
    }

    private Following leavesForProvider(OrderId id) {
        return provider.hasWindow()
                ? orders.change(id, it -> it.payment().providerPopupOpened())
                : orders.pay(id, Card.CHALLENGE);
    }

    private void paysInAnOpenWindow(Order order) {
        if (provider.chargeUnasked(order.id(), order.total())) {
            plans++;
            orders.report(order.id(), () -> plans--);
        }
    }

    /// Some pay soon, some just before or after the deadline, some twice, some while cancelling,
    /// some never.
    private void canBePaid(Order order) {
        var id = order.id();
        if (order.deadline().isCustomerAtProvider() || visits.hasLeft(id)) {
            return;
        }
        if (order.stateBefore().progress().status().awaitsSagaOutcome() && random.nextInt(6) == 0) {
            perhaps(100, 65, () -> leavesForProvider(id));
            // Attempts to renew the grace period.
            perhaps(50, 240, id, it -> it.payment().providerPopupOpened());
            perhaps(50, 240, id, it -> it.extension().request(false));
            return;
        }
        int kind = random.nextInt(100);
        if (random.nextInt(5) == 0) {
            paysOffline(id);
            if (random.nextInt(4) > 0) {
                return;
            }
        }
        if (kind < 15) {
            return;
        }
        var when =
                kind < 65
                        ? network.now().plus(network.some(40_000))
                        : orders.moment(order.deadline().paymentDueAt())
                                .plusMillis(random.nextInt(41) - 20);
        plan(when, () -> network.act(() -> orders.pay(id, aCard())));
        if (random.nextInt(4) == 0) {
            plan(when.plus(network.some(30)), () -> network.act(() -> orders.pay(id, aCard())));
        }
        if (random.nextInt(6) == 0) {
            plan(
                    when.plusMillis(random.nextInt(6_000) - 1_000),
                    () -> network.act(() -> cancel(id)));
        }
        if (random.nextInt(12) == 0) {
            plan(
                    when.plus(network.some(6_000)),
                    () -> network.act(() -> orchestrator.operate(id, OperatorAction.CANCEL)));
        }
    }

    /// The money may be too little or too much, and may come twice or too late.
    private void paysOffline(OrderId id) {
        var choice =
                new OfflinePaymentRules.Choice(
                        PaymentMethod.TRANSFER,
                        PAYMENT_WINDOW.multipliedBy(2),
                        PICKUP_CODE,
                        null,
                        null,
                        null,
                        null);
        perhaps(100, 40, id, it -> it.offlinePayment().choose(choice));
        for (int percent : List.of(90, 30)) {
            long difference = random.nextInt(3) == 0 ? random.nextInt(-1_000, 1_000) : 0;
            perhaps(
                    percent,
                    180,
                    id,
                    it -> record(it, MoneyEntry.Kind.RECEIVED, it.order().total() + difference));
        }
    }

    private void record(LockedOrder locked, MoneyEntry.Kind kind, long amount) {
        var entry =
                new OfflinePaymentRules.NewEntry(
                        new UUID(9, random.nextLong()),
                        kind,
                        MoneyEntry.Means.TRANSFER,
                        amount,
                        "Lee");
        if (amount > 0
                && locked.offlinePayment().record(entry, true)
                        instanceof FulfilmentRules.Outcome.Done) {
            network.log("staff record", entry, locked.order().id());
            cash.merge(
                    locked.order().id(),
                    kind == MoneyEntry.Kind.RECEIVED ? amount : -amount,
                    Long::sum);
        }
    }

    /// Staff do one of the tasks that the console lists.
    private Following staffRepay() {
        for (var id : cash.keySet()) {
            long surplus = orders.get(id).offline().surplus();
            if (surplus > 0) {
                return orders.change(id, it -> record(it, MoneyEntry.Kind.REPAID, surplus));
            }
            for (var refund : orders.refundsOf(id)) {
                if (refund.state() == RefundState.DUE) {
                    cash.merge(id, -refund.amount(), Long::sum);
                    return orders.change(
                            id, it -> it.refunds().settle(refund.id(), "In cash", "Lee"));
                }
            }
        }
        return Following.nothing();
    }

    private Card aCard() {
        return CARDS.get(random.nextInt(CARDS.size()));
    }

    /// With a probability, within some seconds.
    private void perhaps(int percent, int seconds, Supplier<Following> action) {
        if (random.nextInt(100) < percent) {
            plan(network.now().plus(network.some(seconds * 1000)), () -> network.act(action));
        }
    }

    private void perhaps(int percent, int seconds, OrderId id, Consumer<LockedOrder> rule) {
        perhaps(percent, seconds, () -> orders.change(id, rule));
    }

    private void plan(Instant when, Runnable action) {
        plans++;
        network.at(
                when,
                () -> {
                    plans--;
                    action.run();
                });
    }

    private Duration skew() {
        return Duration.ofMillis(random.nextInt(5_000) - 2_500);
    }

    // Invariants.

    private void mayBeCharged(OrderId id) {
        require(
                stock.stateOf(id) instanceof State.Committed,
                id,
                "was charged before its stock was committed: " + stock.stateOf(id));
    }

    private void checkInvariants() {
        Map<OrderId, Saga> sagas =
                orchestrator.sagas().stream()
                        .collect(Collectors.toMap(Saga::orderId, Function.identity()));
        int gone = soldAtPos;
        for (var order : orders.all()) {
            var id = order.id();
            require(sagas.containsKey(id), id, "has no saga");
            if (order.status().isEnded()) {
                checkEndedOrder(order, sagas.get(id));
            } else {
                checkKeptOrder(order, sagas.get(id));
                gone += order.bill().units();
            }
            gone += order.lines().getFirst().writtenOff();
            require(
                    outcomes.timesRefunded(id) == orders.refundsOf(id).size(),
                    id,
                    "refund notifications: " + outcomes.timesRefunded(id));
        }
        if (!isQuiet()) {
            throw new Violation("a polling job still has work");
        }
        if (stock.held() != 0 || stock.gone() != gone) {
            throw new Violation(
                    "%d units are held, %d gone instead of %d"
                            .formatted(stock.held(), stock.gone(), gone));
        }
    }

    private void checkKeptOrder(Order order, Saga saga) {
        var id = order.id();
        boolean hasCoupon =
                order.checkout().promoCode() != null
                        && stock.holdOf(id) != null
                        && !lostItsCoupon(order);
        require(
                !cancelled.contains(id) && !orchestrator.wasCancelledByOperator(id),
                id,
                "was cancelled and is kept");
        require(saga.state() == SagaState.ORDER_PAID, id, "is kept, its saga " + saga.state());
        require(
                stock.stateOf(id) instanceof State.Committed,
                id,
                "is paid and its stock is " + stock.stateOf(id));
        require(
                Objects.equals(stock.holdOf(id).saleId(), order.terms().saleId()),
                id,
                "was not given the units meant for it");
        require(coupons.isUsedBy(id) == hasCoupon, id, "is paid and its coupon is not used");
        var account = provider.accountOf(id);
        long paid = account.captured - account.refunded + cash.getOrDefault(id, 0L);
        require(
                paid == order.total() && account.money != IntentStatus.AUTHORIZED,
                id,
                "costs " + order.total() + ": " + account);
        require(
                isFairPrice(order, paid, hasCoupon),
                id,
                "costs " + paid + " for " + order.bill().units() + " of " + orderedUnits.get(id));
        require(
                outcomes.timesPaid(id) == 1,
                id,
                "payment notifications: " + outcomes.timesPaid(id));
        require(
                outcomes.reasonsOf(id).isEmpty(),
                id,
                "was notified that it ended: " + outcomes.reasonsOf(id));
    }

    /// The kept bottles cost what they would have cost with the coupon. The delivery costs the same
    /// as long as a bottle is left, and a free one may be charged after a cancellation.
    private boolean isFairPrice(Order order, long paid, boolean hasCoupon) {
        long units = orderedUnits.get(order.id());
        boolean isSentFree =
                order.fulfilment() == null
                        || PRICE * units >= DELIVERY_FREE_FROM
                        || order.bill().units() == 0;
        long forWine = paid - (isSentFree ? order.bill().deliveryCost() : DELIVERY_COST);
        return forWine == Math.max(PRICE * order.bill().units() - (hasCoupon ? couponValue : 0), 0);
    }

    private void checkEndedOrder(Order order, Saga saga) {
        var id = order.id();
        require(
                saga.state() == SagaState.ORDER_CANCELED,
                id,
                "has ended for its customer, and its saga is at " + saga.state());
        var state = stock.stateOf(id);
        require(
                !(state instanceof State.Held
                        || state instanceof State.Backordered
                        || state instanceof State.Committed),
                id,
                "ended and its stock is " + state);
        require(!coupons.isUsedBy(id), id, "ended and uses a coupon");
        var account = provider.accountOf(id);
        require(
                account.captured == account.refunded && account.money != IntentStatus.AUTHORIZED,
                id,
                "keeps money it has no right to: " + account);
        require(
                order.progress().reason() != CancelReason.AMOUNT_MISMATCH || account.refunded > 0,
                id,
                "ended for a payment that was never made");
        require(cash.getOrDefault(id, 0L) == 0, id, "ended and keeps cash: " + cash.get(id));
        var payment = orders.paymentOf(id);
        require(
                payment == null || payment.status() == PaymentStatus.RETURNED,
                id,
                "ended and its payment is " + payment);
        // An unpaid order can end here while the POS ends its saga. Both reasons are true then.
        boolean crossedThePos =
                outcomes.reasonsOf(id).equals(Set.of(CancelReason.SOLD_AT_POS))
                        && Set.of(
                                        CancelReason.CUSTOMER_REQUEST,
                                        CancelReason.PAYMENT_TIMEOUT,
                                        CancelReason.OVERDUE,
                                        CancelReason.AMOUNT_MISMATCH)
                                .contains(order.progress().reason());
        require(
                crossedThePos || outcomes.reasonsOf(id).equals(Set.of(order.progress().reason())),
                id,
                "ended because of "
                        + order.progress().reason()
                        + " and was notified of "
                        + outcomes.reasonsOf(id));
    }

    static void require(boolean condition, OrderId order, String otherwise) {
        if (!condition) {
            throw new Violation("order " + order + " " + otherwise);
        }
    }
}
