package com.winemall.simulation;

import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.TransferAccount;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.coupon.campaign.CouponTerms;
import com.winemall.coupon.code.NormalizedCode;
import com.winemall.coupon.redemption.AssignedCoupon;
import com.winemall.orchestrator.saga.ChargeSettings;
import com.winemall.orchestrator.saga.Decider;
import com.winemall.orchestrator.saga.SagaTimes;
import com.winemall.order.backoffice.statement.Booking;
import com.winemall.order.backoffice.statement.SimulatedStatement;
import com.winemall.order.orders.core.billing.DepartedUnits;
import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.fulfilment.ClosedDays.Period;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.sales.core.rules.LockedSale;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SaleKind;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.settings.law.ConsumerLaw;
import com.winemall.settings.sections.TimesToPay;
import com.winemall.settings.sections.Vat;
import com.winemall.simulation.SimulatedService.Following;
import com.winemall.starter.clients.api.order.DepartureLookupApi.Departure;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The shop in which a [History] takes place. It has the same simulated services as a [World], but
/// none of them fails, and its time passes in days.
final class SimulatedShop {

    static final Duration TIME_TO_COLLECT = Duration.ofDays(14);
    static final Duration LONG_TIME_TO_PAY = Duration.ofDays(1);
    static final ConsumerLaw LAW = new ConsumerLaw("KR", ZoneOffset.UTC, 7);

    private static final Instant START = Instant.parse("2026-03-01T10:00:00Z");
    private static final int UNITS_IN_STOCK = 1_000;

    /// All messages and calls that follow from one transaction are handled within this time.
    private static final Duration MOMENT = Duration.ofSeconds(1);

    private static final OrderSettings SETTINGS =
            new OrderSettings(
                    OrderTimes.STANDARD,
                    new TimesToPay(Duration.ofMinutes(5), LONG_TIME_TO_PAY),
                    new FulfilmentSettings(
                            true, true, TIME_TO_COLLECT, List.of(World.STORE), Place.TARIFF),
                    World.SETTINGS.payments(),
                    SimulatedProvider.WON,
                    LAW,
                    new Vat(BigDecimal.TEN));

    private final Network network =
            new Network(new Random(0), START, Duration.ZERO, false, _ -> {});

    final SimulatedStock stock = new SimulatedStock(network, Duration.ZERO);
    final SimulatedProvider provider = new SimulatedProvider(network, false, _ -> {});
    final SimulatedOrders orders =
            new SimulatedOrders(network, Duration.ZERO, SETTINGS, provider, _ -> {});
    final SimulatedCoupons coupons = new SimulatedCoupons(network);

    /// A history has at most one sale of each kind.
    final Map<SaleKind, SimulatedSale> sales = new EnumMap<>(SaleKind.class);

    final Map<Customer, Bottles> requestedInBallot = new EnumMap<>(Customer.class);
    final Set<Customer> formerCustomers = EnumSet.noneOf(Customer.class);

    /// The events from which emails are written, until the [MerchantInvariantChecker] have read
    /// them.
    final List<OrderEvent> unreadEmails = new ArrayList<>();

    /// The holidays that were really kept, and the one that is planned.
    final List<Period> holidays = new ArrayList<>();

    /// The stops that have ended.
    private final List<Period> stops = new ArrayList<>();

    /// Null unless the shop is stopped.
    private Instant stoppedSince;

    /// The bottles that have really come in, less those that have left without an order.
    Bottles supply = Bottles.NONE;

    TransferAccount bankAccount = new TransferAccount("Hana", "0", "Cellar Ltd");

    private final SimulatedOrchestrator orchestrator =
            new SimulatedOrchestrator(
                    network,
                    Duration.ZERO,
                    new Decider(
                            new SagaTimes(Duration.ofSeconds(15)),
                            new ChargeSettings(SETTINGS.payments().chargeMin())),
                    stock,
                    coupons,
                    orders);

    private final Map<OrderId, OrderNotes> notes = new LinkedHashMap<>();
    private int ids;

    SimulatedShop() {
        for (var wine : Wine.values()) {
            stock.add(wine.id(), wine.toString(), wine.price, wine.bottles(), UNITS_IN_STOCK);
            supply = supply.with(wine, UNITS_IN_STOCK);
        }
        stock.knowsSentOrders(id -> orders.get(id).status().isDispatched());
        stock.repliesTo(orchestrator, new OrderReplies());
        coupons.repliesTo(orchestrator);
        orders.sendsTo(orchestrator);
        orders.emailsWith(unreadEmails::add);
        orders.useCalendar(this::closedDays);
    }

    /// As `ShopCalendar`.
    private ClosedDays closedDays() {
        var periods = new ArrayList<>(stops);
        holidays.stream().filter(it -> !it.from().isAfter(now())).forEach(periods::add);
        if (stoppedSince != null) {
            periods.add(Period.ongoingStop(stoppedSince, now()));
        }
        return new ClosedDays(periods);
    }

    void stop() {
        stoppedSince = now();
    }

    void resume() {
        stops.add(Period.stop(stoppedSince, now()));
        stoppedSince = null;
        moveDeadlines();
    }

    private void moveDeadlines() {
        run(orders.tickHoliday());
        sales.values().forEach(sale -> run(sale.change(LockedSale::skipClosedDays)));
    }

    /// @param staff the staff member who takes a phone order; otherwise null
    OrderNotes order(
            Customer customer, Bottles bottles, Coupon coupon, Place place, Order.Staff staff) {
        return order(customer, bottles, coupon, place, staff, Discounts.applyTo(bottles), _ -> {});
    }

    /// As `CustomerOrderController.addWines`.
    OrderNotes addition(OrderNotes first, Bottles bottles) {
        var paid = orders.get(first.id);
        return order(
                first.customer,
                bottles,
                Coupon.NONE,
                Place.of(paid),
                new Order.Staff(StaffActions.STAFF_ID, StaffActions.STAFF),
                Discounts.applyTo(bottles),
                it -> it.requestBoxOf(paid));
    }

    /// Places the twin of an order of another shop.
    OrderNotes orderLike(OrderNotes original, Place place) {
        return order(
                original.customer,
                original.ordered,
                original.coupon,
                place,
                null,
                original.hasDiscounts,
                _ -> {});
    }

    private OrderNotes order(
            Customer customer,
            Bottles bottles,
            Coupon coupon,
            Place place,
            Order.Staff staff,
            boolean hasDiscounts,
            Consumer<Order> beforePlacing) {
        var order =
                Order.placed(
                        new OrderId(new UUID(1, ++ids)),
                        customer.id(),
                        bottles.lines().stream()
                                .map(it -> LineItem.ordered(it.productId(), it.quantity(), null))
                                .toList(),
                        WhenOutOfStock.CANCEL,
                        new Checkout(
                                coupon == Coupon.NONE ? null : issue(coupon, customer),
                                null,
                                null,
                                null,
                                null,
                                staff,
                                null,
                                hasDiscounts
                                        ? new PriceRequest(
                                                List.of(), List.of(), coupon != Coupon.NONE)
                                        : null),
                        place.fulfilment,
                        orders.times(),
                        now());
        beforePlacing.accept(order);
        run(orders.place(order));
        var placed = notesOf(order.id());
        placed.coupon = coupon;
        placed.hasDiscounts = hasDiscounts;
        return placed;
    }

    private PromoCode issue(Coupon coupon, Customer owner) {
        var code = new NormalizedCode("%016d".formatted(++ids));
        coupons.add(
                new AssignedCoupon(
                        code,
                        owner.id(),
                        new CouponTerms(
                                coupon.discount(),
                                coupon.minimum,
                                new CouponTerms.Validity(null, Instant.MAX))));
        return code.readable();
    }

    SimulatedSale schedule(SaleKind kind, List<SalePlan> plans) {
        var offerId = new SaleId(new UUID(5, ids + 1));
        List<Sale> items = new ArrayList<>();
        for (var plan : plans) {
            var id = new SaleId(new UUID(5, ++ids));
            items.add(
                    Sale.planned(
                            id,
                            new Sale.Item(offerId, items.size()),
                            kind,
                            plan,
                            Leftover.FOR_SALE,
                            now()));
        }
        var sale = new SimulatedSale(network, orders, stock, new Offer(items), () -> {});
        sales.put(kind, sale);
        run(sale.change(LockedSale::schedule));
        return sale;
    }

    <R> R change(OrderId id, Function<LockedOrder, R> rule) {
        var result = new AtomicReference<R>();
        run(orders.change(id, locked -> result.set(rule.apply(locked))));
        return result.get();
    }

    /// Lets the services handle all that follows from a transaction.
    void run(Following following) {
        following.send(network, false);
        advanceTo(now().plus(MOMENT));
    }

    /// Lets each polling job do what is due.
    void runJobs() {
        if (isOnHoliday()) {
            moveDeadlines();
        }
        sales.values().forEach(this::runJobsOf);
        run(orders.tick().and(orders.tickCalls()).and(stock.tick()));
    }

    void runJobsOf(SimulatedSale sale) {
        formerCustomers.forEach(it -> sale.ballot.former.add(it.id()));
        do {
            run(sale.tick().and(sale.pool.write()));
        } while (sale.isBallotDue());
        // The polling job takes the wines that were cancelled out of the orders, as staff would.
        for (var order : sale.orders()) {
            var own = notesOf(order.id());
            var gone = cancelledWines(own).minus(cancelledWines(own).among(Bottles.in(order)));
            own.remove(gone, true);
            own.takenOutByShop = own.takenOutByShop.plus(gone);
            own.announced = own.announced.minus(gone.among(own.announced));
        }
    }

    Optional<SimulatedSale> saleOf(Order order) {
        return sales.values().stream().filter(it -> it.has(order.terms().saleId())).findAny();
    }

    /// Returns those of the bottles that an order keeps whose wine the merchant has cancelled.
    Bottles cancelledWines(OrderNotes of) {
        return saleOf(orders.get(of.id)).stream()
                .flatMap(it -> it.items().stream())
                .filter(it -> it.current().cancellation() != null)
                .map(it -> Wine.of(it.wine()))
                .map(it -> Bottles.of(it, of.kept.count(it)))
                .reduce(Bottles.NONE, Bottles::plus);
    }

    void advanceTo(Instant time) {
        network.at(time, () -> {});
        network.runUntil(time);
        for (var order : orders.all()) {
            notes.computeIfAbsent(
                            order.id(),
                            _ -> new OrderNotes(Integer.toString(notes.size() + 1), order))
                    .notePayment(order);
        }
    }

    Instant now() {
        return network.now();
    }

    long day() {
        return Duration.between(START, now()).toDays() + 1;
    }

    boolean isOpen() {
        return stoppedSince == null && !isOnHoliday();
    }

    private boolean isOnHoliday() {
        return holidays.stream()
                .anyMatch(it -> !now().isBefore(it.from()) && now().isBefore(it.until()));
    }

    /// Returns the notes of all orders, the oldest first.
    List<OrderNotes> notes() {
        return List.copyOf(notes.values());
    }

    OrderNotes notesOf(OrderId id) {
        return notes.get(id);
    }

    /// Returns the notes of all orders in this order's box, the oldest first.
    List<OrderNotes> boxOf(OrderNotes member) {
        var box = orders.get(member.id).handover().boxId();
        return box == null
                ? List.of(member)
                : notes.values().stream()
                        .filter(it -> box.equals(orders.get(it.id).handover().boxId()))
                        .toList();
    }

    /// Notes that a paid box has a new address. It pays for a cheaper place from now on, unless one
    /// of its parcels has left.
    void noteMove(OrderNotes member, Place from, Place to) {
        var box = boxOf(member);
        if (from == Place.JEJU
                && to != Place.JEJU
                && box.stream().noneMatch(it -> orders.get(it.id).status().isDispatched())) {
            box.stream().filter(it -> it.paidFor == Place.JEJU).forEach(it -> it.paidFor = to);
        }
    }

    /// Returns the bottles that are really in the store, according to the notes.
    Bottles inStore() {
        return supply.minus(sumOf(it -> it.notRestocked))
                .minus(keptBy(it -> it.status().isDispatched()));
    }

    /// Returns the units that a count is compared with. It queries the orders, as
    /// `DepartureLookupController` does.
    int inBooks(Wine wine) {
        List<Departure> departures = new ArrayList<>();
        for (var order : orders.all()) {
            var gone =
                    new DepartedUnits(order, orders.adjustmentsOf(order.id()))
                            .at(now())
                            .get(wine.id());
            if (gone != null) {
                departures.add(
                        new Departure(
                                order.id().value(),
                                wine.id().value(),
                                gone,
                                order.status().isDispatched()));
            }
        }
        return stock.inShop(wine.id(), departures);
    }

    Bottles keptBy(Predicate<Order> some) {
        return sumOf(it -> some.test(orders.get(it.id)) ? it.kept : Bottles.NONE);
    }

    private Bottles sumOf(Function<OrderNotes, Bottles> part) {
        var sum = new TreeMap<Wine, Integer>();
        for (var each : notes.values()) {
            part.apply(each).units().forEach((wine, units) -> sum.merge(wine, units, Integer::sum));
        }
        return new Bottles(sum);
    }

    int available(Wine wine) {
        return stock.unclaimed().get(wine.id());
    }

    boolean offers(Bottles bottles) {
        return bottles.wines().stream().allMatch(it -> available(it) >= bottles.count(it));
    }

    /// Returns the notes of the unpaid orders of a wine, the oldest first.
    List<OrderNotes> unpaidWith(Wine wine) {
        return notes.values().stream()
                .filter(it -> hasHeldStock(orders.get(it.id)) && it.kept.count(wine) > 0)
                .toList();
    }

    /// Returns what the customer is asked to pay, or has paid and is not getting back.
    long cost(OrderNotes of) {
        var order = orders.get(of.id);
        return order.status().awaitsPayment()
                ? order.total()
                : paid(of) - orders.refundsOf(of.id).stream().mapToLong(Refund::amount).sum();
    }

    /// Returns the amount of the order's payment, in whichever way it was made.
    long paid(OrderNotes of) {
        return provider.accountOf(of.id).captured + orders.paidOffline(of.id);
    }

    /// Returns the sum of the VAT in all bookings of an order.
    long vat(OrderNotes of) {
        return bookingsOf(of).stream().mapToLong(Booking::vat).sum();
    }

    /// Call it only for an order that was paid.
    List<Booking> bookingsOf(OrderNotes of) {
        var paidAt = orders.paymentOf(of.id).capturedAt();
        return SimulatedStatement.bookingsOf(
                orders.get(of.id),
                orders.paymentOf(of.id),
                paid(of),
                orders.adjustmentsOf(of.id),
                orders.ledgerOf(of.id),
                orders.destinationChangesOf(of.id, paidAt));
    }

    /// Returns the bookings of all payments of an order, which need not be paid.
    List<Booking> allBookingsOf(OrderNotes of) {
        var withdrawn =
                orders.undonePaymentsOf(of.id).stream()
                        .flatMap(it ->
                                SimulatedStatement.bookingsOf(
                                        orders.get(of.id),
                                        it,
                                        orders.destinationChangesOf(of.id, it.paidAt()))
                                        .stream());
        return Stream.concat(
                        withdrawn, of.bought == null ? Stream.empty() : bookingsOf(of).stream())
                .toList();
    }

    /// Returns what the report of sales has for an order, which need not be paid.
    Report reportOf(OrderNotes of) {
        return Report.of(allBookingsOf(of));
    }

    /// Returns whether the order's bottles have left the stock, and are still in the store.
    static boolean hasCommittedStock(Order order) {
        return order.status().isInShop()
                || (order.corrections().isReopened() && order.status().awaitsPayment());
    }

    static boolean hasHeldStock(Order order) {
        return order.status().awaitsPayment() && !order.corrections().isReopened();
    }

    /// Passes product-service's replies on to the order or the sale that sent the command.
    private final class OrderReplies implements SimulatedService {

        @Override
        public String name() {
            return orders.name();
        }

        @Override
        public Following handle(Message message) {
            return message instanceof AllotmentReply reply
                    ? sales.values().stream()
                            .filter(it -> it.has(reply.saleId()))
                            .findAny()
                            .orElseThrow()
                            .handle(reply)
                    : orders.handle(message);
        }
    }
}
