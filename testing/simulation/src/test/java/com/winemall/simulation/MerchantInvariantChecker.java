package com.winemall.simulation;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.PurchaseVat;
import com.winemall.order.backoffice.statement.Booking;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.billing.AmountOwed;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.sales.core.sale.SaleKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// What a merchant expects of the shop, whatever customers and staff do. The invariants compare the
/// [OrderNotes] with what can be seen from outside: the bottles in the cellar and in parcels, the
/// money at the provider, and the calendar.
final class MerchantInvariantChecker {

    private static final String ONCE = "No bottle is refunded, restocked or sold twice.";
    private static final String SHIPPED = "What is shipped is what was paid for and not refunded.";
    private static final String NO_CHEAPER =
            "A customer never pays less by ordering more and cancelling.";
    private static final String NO_PRICE_INCREASE =
            "A customer never pays more for what the shop has done.";
    private static final String FULL_REFUND =
            "All of the money is back exactly when all of the goods are.";
    private static final String MERCHANT_FAULT =
            "The shop's fault never makes the remaining bottles dearer.";
    private static final String SAME =
            "Two histories that leave the same goods, for the same reasons, cost the same and have the same VAT.";
    private static final String EMAILED = "Every amount in an email is one that was booked.";
    private static final String DEADLINES =
            "No deadline takes something from a customer who could not act.";

    private static final String DOUBT =
            "Neither bottles nor money leave the shop for an order in doubt.";

    private static final String CASH =
            "All recorded money has paid for wine or is a task for staff, and nothing unpaid leaves the shop.";

    private static final String POS =
            "The till takes the bottle with the weakest claim, and no order counts on a bottle that is gone.";

    private static final String OFFER =
            "Cancelling does not get around the minimum of an offer, and cancelling one wine leaves the others.";

    private static final String OUTCOMES =
            "The published files of a ballot pass the verifier, whatever happens to its orders.";

    private static final String BALLOT =
            "A ballot gives a customer no more than the last entry asked for and the merchant allows.";

    private static final String CORRECTED =
            "A mistake followed by its correction leaves the same stock, money and reports as no mistake.";

    private static final String RETURN =
            "A return is received with one refund, and bottles that are awaited do not count as kept.";

    private static final String APPEND_ONLY = "A booking never changes.";
    private static final String DESTINATION =
            "What is kept of an order is booked with the VAT of the place that it goes to.";

    /// Each split of a discount may move a won from one bottle to another.
    static final long ROUNDING = 20;

    /// The seconds that the actions themselves take are not counted as time to act.
    private static final Duration SLACK = Duration.ofHours(1);

    /// The polling jobs of one step take less simulated time than this.
    private static final Duration TIME_OF_JOBS = Duration.ofSeconds(30);

    private final SimulatedShop shop;

    /// The states of boxes whose price was checked.
    private final Set<List<?>> checked = new HashSet<>();

    /// For how long customers could take their shares of the allocation.
    private Duration timeToTakeShares = Duration.ZERO;

    private Bottles lacking = Bottles.NONE;

    MerchantInvariantChecker(SimulatedShop shop) {
        this.shop = shop;
    }

    /// Checks the invariants that hold at all times.
    void check() {
        shop.unreadEmails.forEach(this::itsAmountsWereBooked);
        shop.unreadEmails.clear();
        for (var notes : shop.notes()) {
            eachBottleIsRefundedOnce(notes);
            thePriceIsRight(notes);
            aReturnIsOneThing(notes);
            eachBoxIsPaidFor(notes);
            theMoneyFollowsTheGoods(notes);
            nothingIsRefundedInDoubt(notes);
            theCashAddsUp(notes);
            theBooksHaveOnlyMoneyThatMoved(notes);
            anEarnedCouponStaysUsed(notes);
            earlierBookingsStay(notes);
            theVatIsThatOfTheDestination(notes);
        }
        var inStore = shop.inStore();
        var spare = inStore.minus(shop.keptBy(SimulatedShop::hasCommittedStock));
        eachBottleIsRestockedOnce(spare);
        eachOrderHasItsBottles(inStore, spare);
        checkDeadlines();
        checkWins();
        checkOutcomes();
    }

    // 1. No bottle is refunded or restocked twice, and what is shipped is what was paid for and not
    // refunded.

    private void eachBottleIsRefundedOnce(OrderNotes notes) {
        var order = order(notes);
        require(
                order.status() != OrderStatus.STOCK_OUT,
                ONCE,
                "%s was promised bottles that are not there.",
                notes);
        require(
                order.status().isEnded() || Bottles.in(order).equals(notes.kept),
                ONCE,
                "%s keeps %s of %s, and pays for %s. The shop has refunded %,d.",
                notes.customer,
                notes.kept,
                notes,
                Bottles.in(order),
                account(notes).refunded);
        require(
                !order.status().isEnded()
                        || shop.orders.withdrawalsOf(notes.id).stream()
                                .noneMatch(it -> it.status() == Withdrawal.Status.REQUESTED),
                ONCE,
                "The cellar is still asked to book a return of %s, which has ended.",
                notes);
    }

    /// @param spare the bottles in the store less those of paid orders; a count may be negative
    private void eachBottleIsRestockedOnce(Bottles spare) {
        lacking = Bottles.NONE;
        for (var wine : Wine.values()) {
            int units = spare.count(wine);
            lacking = lacking.with(wine, Math.max(0, -units));
            int onHand = shop.stock.onHand(wine.id());
            int missing = shop.stock.missing(wine.id());
            require(
                    onHand == Math.max(0, units) && missing == lacking.count(wine),
                    ONCE,
                    "The store has %d × %s beyond its paid orders, and the stock has %d and lacks %d.",
                    units,
                    wine,
                    onHand,
                    missing);
        }
    }

    /// Returns the bottles that paid orders lacked before the present action.
    Bottles lacking() {
        return lacking;
    }

    /// Is called when staff have postponed an order.
    void postponed(OrderNotes notes) {
        var handover = order(notes).handover();
        require(
                handover.inCellarSince() == null || handover.packedAt() != null,
                SHIPPED,
                "The cellar keeps %s, which is postponed and not packed.",
                notes);
    }

    /// Is called when the box of an order was shipped or handed over.
    void boxLeft(OrderNotes notes) {
        require(
                order(notes).holds().postponedUntil() == null,
                SHIPPED,
                "%s has left before its day.",
                notes);
        require(
                !shop.orders.isShippingStopped,
                DOUBT,
                "%s has left the shop between a data loss and its audit.",
                notes);
        require(notes.refundedWhenNamed == null, DOUBT, "%s has left the shop.", notes);
        require(
                notes.box.equals(notes.kept),
                SHIPPED,
                "%s gets %s, and has paid for %s.",
                notes.customer,
                notes.box,
                notes.kept);
        require(
                !isDisputed(notes) && chargedBack(notes) == 0,
                SHIPPED,
                "The bank has the money of %s, or may take it.",
                notes);
        requireCash(notes);
        var replaced = order(notes).placement().replaces();
        if (replaced != null) {
            var first = shop.notesOf(replaced);
            requireCash(first);
            var paidFor =
                    isPaid(order(first)) && !isDisputed(first) && chargedBack(first) == 0
                            ? first.kept
                            : Bottles.NONE;
            require(
                    notes.box.among(paidFor).equals(notes.box),
                    SHIPPED,
                    "%s gets %s as a replacement, and has paid for %s.",
                    notes.customer,
                    notes.box,
                    paidFor);
        }
    }

    // 2. A customer never pays less by ordering more and cancelling.

    private void thePriceIsRight(OrderNotes notes) {
        var order = order(notes);
        if (order.placement().replaces() != null) {
            requirePrice(notes, notes.kept, shop.cost(notes), 0, 0);
        } else if (order.status() == OrderStatus.NOTPAYED) {
            var box = paidBoxOf(notes);
            var goods = Goods.of(notes, order);
            long delivery = Math.max(0, box.with(goods).delivery() - box.delivery());
            requirePrice(
                    notes,
                    goods,
                    order.total(),
                    goods.price() + (isDeliveryOnTheShop(box) ? 0 : delivery),
                    goods.price() + delivery);
        } else if (notes.bought != null && !order.dispatch().isAddedToBox()) {
            var box = paidBoxOf(notes);
            long cost = box.sum(shop::cost);
            if (box.sum(this::chargedBack) == 0 && checked.add(List.of(box, cost, isBooked(box)))) {
                var charged =
                        isDeliveryOnTheShop(box) ? new BoxOfGoods(Place.STORE, box.orders()) : box;
                requirePrice(
                        notes,
                        box,
                        cost,
                        charged.lowestPrice()
                                - box.sum(it -> it.goodwill)
                                - box.sum(this::deferred),
                        box.price() + box.sum(this::deductions));
                itsTwinCostsTheSame(box);
                theAuditFindsNothing(notes, box);
            }
        }
    }

    private static void requirePrice(
            OrderNotes notes, Object goods, long cost, long least, long most) {
        require(
                cost >= least - ROUNDING,
                NO_CHEAPER,
                "%s pays %,d for %s. Ordering only that costs %,d.",
                notes.customer,
                cost,
                goods,
                least);
        require(
                cost <= most + ROUNDING,
                NO_PRICE_INCREASE,
                "%s pays %,d for %s, and has agreed to %,d.",
                notes.customer,
                cost,
                goods,
                most);
    }

    /// Returns whether the shop has failed to supply an order that paid for the delivery of others.
    /// It refunds that order in full, and asks the others for no second payment.
    private boolean isDeliveryOnTheShop(BoxOfGoods box) {
        return box.orders().stream()
                .filter(it -> it.kept().isEmpty() && !it.missing().isEmpty())
                .map(it -> order(it.notes()))
                .anyMatch(it ->
                        it.handover().boxId() != null
                                && it.status().isEnded()
                                && (!it.dispatch().isAddedToBox() || it.bill().deliveryCost() > 0));
    }

    private void aReturnIsOneThing(OrderNotes notes) {
        long open =
                shop.orders.withdrawalsOf(notes.id).stream()
                        .filter(Withdrawal::awaitsBottles)
                        .map(Withdrawal::returnId)
                        .distinct()
                        .count();
        require(open <= 1, RETURN, "%s has %d open returns.", notes, open);
        require(
                deferred(notes) == 0 || !notes.announced.isEmpty(),
                RETURN,
                "%s is not charged %,d, although no bottle is awaited.",
                notes,
                deferred(notes));
    }

    /// Is called when the cellar has booked a return, or a part of it.
    void returnWasReceived(OrderNotes notes, int adjustmentsBefore) {
        var made = shop.orders.adjustmentsOf(notes.id).stream().skip(adjustmentsBefore).toList();
        require(
                made.size() <= 1,
                RETURN,
                "One receipt of %s makes %d adjustments.",
                notes,
                made.size());
        long withheld = made.stream().mapToLong(Adjustment::repriced).sum();
        require(
                withheld <= ROUNDING
                        || !notes.announced.equals(notes.kept)
                        || shop.boxOf(notes).size() > 1,
                RETURN,
                "%,d are withheld for the rest of %s, all of which is awaited.",
                withheld,
                notes);
    }

    /// Once nothing is awaited, the price is checked without this allowance.
    private long deferred(OrderNotes notes) {
        return order(notes).billing().basis().deferred().total();
    }

    /// Returns what the console shows as given up for bottles that never arrived.
    long waived(OrderNotes notes) {
        return shop.orders.withdrawalsOf(notes.id).stream().mapToLong(Withdrawal::waived).sum();
    }

    private void eachBoxIsPaidFor(OrderNotes notes) {
        var order = order(notes);
        require(
                !order.dispatch().isAddedToBox()
                        || order.status().isEnded()
                        || shop.orders.get(order.handover().boxId()).progress().reason()
                                != CancelReason.CUSTOMER_REQUEST,
                NO_CHEAPER,
                "%s has cancelled the order that paid for the delivery of %s.",
                notes.customer,
                notes);
    }

    // 3. After any sequence of refunds, all of the money is back exactly when all of the goods are.

    private void theMoneyFollowsTheGoods(OrderNotes notes) {
        long paid = shop.paid(notes);
        long repaid =
                account(notes).refunded
                        + chargedBack(notes)
                        + notes.refundedByHand
                        + shop.orders.refunded(notes.id, RefundState.DUE, RefundState.SET_OFF);
        require(
                repaid <= paid,
                FULL_REFUND,
                "%s has paid %,d for %s, and has got %,d back.",
                notes.customer,
                paid,
                notes,
                repaid);
        if (notes.kept.isEmpty() || order(notes).status().isEnded()) {
            // The rest of its box may still need the delivery that this order has paid.
            long forBox = paidBoxOf(notes).delivery();
            require(
                    isDisputed(notes)
                            || notes.refundedWhenNamed != null
                            || repaid >= paid - notes.deductions - forBox,
                    FULL_REFUND,
                    "%s keeps nothing of %s, and has got only %,d of %,d back.",
                    notes.customer,
                    notes,
                    repaid,
                    paid);
        } else if (paid > 0
                && notes.agreedPrice(notes.kept) > 0
                && Goods.of(notes, order(notes)).price() > 0
                && notes.goodwill + deferred(notes) == 0
                && chargedBack(notes) == 0) {
            require(
                    repaid < paid,
                    FULL_REFUND,
                    "%s keeps %s of %s, and has all the money back.",
                    notes.customer,
                    notes.kept,
                    notes);
        }
    }

    // 4. No deadline takes something from a customer who could not act.

    /// Is called before this time passes. The shop is either open or closed for all of it.
    void timePasses(Duration time) {
        if (!shop.isOpen()) {
            return;
        }
        for (var notes : shop.notes()) {
            var order = order(notes);
            if (order.status() != OrderStatus.READY
                    || order.hold() == null
                    || order.hold() == FulfilmentHold.UNPAID) {
                notes.timeToAct.merge(order.status(), time, Duration::plus);
            }
        }
        if (shop.sales.containsKey(SaleKind.ALLOCATION)) {
            timeToTakeShares = timeToTakeShares.plus(time);
        }
    }

    /// Returns the time until each running deadline to pay or to collect, without closed time that
    /// was added in advance.
    Map<OrderNotes, Duration> timeLeftToAct() {
        Map<OrderNotes, Duration> left = new LinkedHashMap<>();
        for (var notes : shop.notes()) {
            var deadline = deadlineOf(order(notes));
            if (deadline != null && deadline.isAfter(shop.now())) {
                var from =
                        Collections.max(
                                List.of(shop.now(), order(notes).deadline().deadlineCountsFrom()));
                left.put(notes, Duration.between(from, deadline));
            }
        }
        return left;
    }

    /// Each customer has the time that was left when the stop began, however short it was.
    void stopEnded(Map<OrderNotes, Duration> timeLeftBefore) {
        var timeLeft = timeLeftToAct();
        timeLeftBefore.forEach((notes, before) ->
                require(
                        timeLeft.getOrDefault(notes, Duration.ZERO)
                                        .plus(TIME_OF_JOBS)
                                        .compareTo(before)
                                >= 0,
                        DEADLINES,
                        "The deadline of %s has run while the shop was stopped.",
                        notes));
    }

    private static Instant deadlineOf(Order order) {
        return switch (order.status()) {
            case NOTPAYED -> order.deadline().paymentDueAt();
            case READY -> order.handover().pickup().collectBy();
            default -> null;
        };
    }

    void checkDeadlines() {
        for (var notes : shop.notes()) {
            var order = order(notes);
            boolean isMissed =
                    order.progress().reason() == CancelReason.OVERDUE
                            || order.status() == OrderStatus.TIMEOUT;
            var promised =
                    notes.promisedUntil.get(
                            order.handover().pickup() == null
                                    ? OrderStatus.NOTPAYED
                                    : OrderStatus.READY);
            require(
                    !isMissed || promised == null || !shop.now().isBefore(promised),
                    DEADLINES,
                    "The shop has cancelled %s before the day that staff have promised.",
                    notes);
            boolean isUnpaid = isMissed && order.handover().pickup() == null;
            if (order.progress().reason() == CancelReason.OVERDUE
                    && !isUnpaid
                    && chargedBack(notes) == 0) {
                requireTime(
                        notes.timeToAct(OrderStatus.READY),
                        SimulatedShop.TIME_TO_COLLECT,
                        order.hold() == null
                                ? "The shop has cancelled %s as not collected."
                                : "The shop has cancelled %s as not collected, while it was on hold.",
                        notes);
            } else if (isUnpaid && order.offlinePayment() != null) {
                requireTime(
                        notes.timeToAct(OrderStatus.NOTPAYED),
                        MoneyActions.TIME_TO_PAY,
                        "The shop has stopped waiting for the money of %s.",
                        notes);
            } else if (isUnpaid
                    && List.of(
                                    OrderOrigin.STAFF,
                                    OrderOrigin.ALLOCATION_REQUEST,
                                    OrderOrigin.BALLOT)
                            .contains(order.terms().origin())) {
                requireTime(
                        notes.timeToAct(OrderStatus.NOTPAYED),
                        SimulatedShop.LONG_TIME_TO_PAY,
                        "The shop has cancelled %s as not paid.",
                        notes);
            }
        }
        var allocation = shop.sales.get(SaleKind.ALLOCATION);
        if (allocation != null
                && allocation.offer().items().stream()
                        .anyMatch(it -> it.status().isOver() && it.cancellation() == null)) {
            requireTime(
                    timeToTakeShares,
                    SaleActions.TIME_TO_DECIDE,
                    "The shares of %s have lapsed.",
                    "the allocation");
        }
    }

    /// Is called when a customer could not announce the return of bottles that have left the shop.
    void withdrawalWasRejected(OrderNotes notes) {
        requireTime(
                notes.timeToAct(order(notes).status()),
                Duration.ofDays(SimulatedShop.LAW.withdrawalDays()),
                "The time to return wine of %s is over.",
                notes);
    }

    void withdrewInShop(OrderNotes notes, boolean isRecorded) {
        require(isRecorded, DEADLINES, "The withdrawal from %s is not recorded.", notes);
        require(
                order(notes).hold() != null,
                SHIPPED,
                "%s can leave despite its withdrawal.",
                notes);
    }

    private static void requireTime(Duration had, Duration promised, String loss, Object what) {
        require(
                had.plus(SLACK).compareTo(promised) >= 0,
                DEADLINES,
                loss + " The customer could act on %d of %d days.",
                what,
                had.plus(SLACK).toDays(),
                promised.toDays());
    }

    // 5. Neither bottles nor money leave the shop for an order in doubt.

    private void nothingIsRefundedInDoubt(OrderNotes notes) {
        var before = notes.refundedWhenNamed;
        require(
                before == null || before == account(notes).refunded,
                DOUBT,
                "The shop has refunded a part of %s, or all of it.",
                notes);
    }

    // 6. Two histories that leave the customer with the same goods, for the same reasons, cost the
    // same and have the same VAT.

    /// Gifts of the shop do not follow from the goods, so a box with one has no twin.
    private void itsTwinCostsTheSame(BoxOfGoods box) {
        var first = box.orders().getFirst();
        boolean hasOnlyOneMethod =
                box.orders().size() == 1 && first.kept().equals(first.notes().ordered);
        // An unpaid order cannot be reduced to nothing, except while it pays for a delivery.
        boolean wasFree = box.place() == Place.STORE && first.notes().bought.price() == 0;
        if (hasOnlyOneMethod
                || wasFree
                || box.sum(it -> it.goodwill + deferred(it)) > 0
                || isDeliveryOnTheShop(box)
                || !isBooked(box)) {
            return;
        }
        var twin = new TwinHistory(box);
        long deductions = box.sum(this::deductions);
        long cost = box.sum(shop::cost) - deductions;
        require(
                cost == twin.cost(),
                SAME,
                "The customer pays %,d for %s, and %,d in another history.",
                cost,
                box,
                twin.cost());
        // The twin stays at the place for which the box was paid.
        boolean hasMoved =
                box.orders().stream()
                        .map(it -> Place.of(order(it.notes())))
                        .anyMatch(it -> !it.country().equals(box.place().country()));
        // Each order is rounded by itself, and another order of the box may bear the delivery.
        long vat = box.sum(shop::vat);
        require(
                deductions > 0 || hasMoved || Math.abs(vat - twin.vat()) < box.orders().size(),
                SAME,
                "The books have VAT of %,d in the %,d for %s, and of %,d in another history.",
                vat,
                cost,
                box,
                twin.vat());
    }

    private void theAuditFindsNothing(OrderNotes first, BoxOfGoods box) {
        var owed = AmountOwed.of(shop.boxOf(first).stream().map(this::order).toList());
        for (var goods : box.orders()) {
            var notes = goods.notes();
            var due = owed.get(notes.id);
            long vat = PurchaseVat.includedIn(due.amount(), order(notes).conditions().vatPercent());
            require(
                    due.amount() == shop.cost(notes) && (!isBooked(box) || vat == shop.vat(notes)),
                    SAME,
                    "The audit expects %,d with VAT of %,d for %s, and finds %,d and %,d.",
                    due.amount(),
                    vat,
                    notes,
                    shop.cost(notes),
                    shop.vat(notes));
        }
    }

    private boolean isBooked(BoxOfGoods box) {
        return box.orders().stream()
                        .flatMap(it -> shop.orders.refundsOf(it.notes().id).stream())
                        .allMatch(it -> it.state().isPaid())
                && box.orders().stream()
                        .noneMatch(it -> order(it.notes()).corrections().isCorrected());
    }

    // 7. The shop's fault never makes the remaining bottles dearer.

    /// Is called when bottles have left an order through the fault of the shop. An amount that was
    /// refunded before stays with the remaining bottles, as far as those cost anything. A wine that
    /// loses no bottle can become cheaper too, because it gets more of a coupon with a fixed
    /// amount.
    void shopTookOutBottles(OrderNotes notes, Bottles bottles, long costBefore) {
        if (order(notes).status().isEnded() || order(notes).placement().replaces() != null) {
            return;
        }
        // A line's saving is averaged, so the customer's own cancellations can lower its unit
        // price.
        var before = notes.kept.plus(bottles);
        long worth =
                Math.min(
                        notes.agreedPrice(before) - notes.agreedPrice(notes.kept),
                        notes.priceOf(before, notes.wanted(), true)
                                - notes.priceOf(notes.kept, notes.wanted(), true));
        for (var wine : before.wines()) {
            long remaining = notes.agreedPrice(Bottles.of(wine, notes.kept.count(wine)));
            worth -= Math.max(0, notes.goodwillFor.getOrDefault(wine, 0L) - remaining);
        }
        long repaid = costBefore - costOfBox(notes);
        require(
                repaid >= worth - ROUNDING,
                MERCHANT_FAULT,
                "%s gets %,d for %s, and has paid %,d for that.",
                notes.customer,
                repaid,
                bottles,
                worth);
    }

    private void anEarnedCouponStaysUsed(OrderNotes notes) {
        require(
                order(notes).status().isEnded()
                        || notes.kept.isEmpty()
                        || notes.coupon.on(notes.wanted()) == 0
                        || shop.coupons.isUsedBy(notes.id),
                MERCHANT_FAULT,
                "%s has lost its coupon, although %s has given up too little for that.",
                notes,
                notes.customer);
    }

    // 8. Every amount in an email is one that was booked.

    private void itsAmountsWereBooked(OrderEvent email) {
        var notes = shop.notesOf(email.orderId());
        if (email instanceof OrderEvent.OrderPaid paid) {
            var payment = shop.bookingsOf(notes).getFirst();
            var purchase = paid.purchase();
            var notifiedAmounts = List.of(paid.total(), purchase.discount());
            var booked =
                    List.of(
                            payment.amount(),
                            payment.lines().stream().mapToLong(Booking.Line::discount).sum());
            require(
                    notifiedAmounts.equals(booked),
                    EMAILED,
                    "An email names %s as the total and the discount of %s, and the books have %s.",
                    notifiedAmounts,
                    notes,
                    booked);
        } else if (email instanceof OrderEvent.OrderRefunded refunded) {
            require(
                    shop.bookingsOf(notes).stream()
                            .anyMatch(it -> -it.amount() == refunded.amount()),
                    EMAILED,
                    "An email reports a refund of %,d for %s, which is not in the books.",
                    refunded.amount(),
                    notes);
            whatIsWithheldWasKept(notes, refunded);
        }
    }

    /// What an email calls refunded and what it calls withheld must both have been paid for the
    /// goods that it is about.
    private void whatIsWithheldWasKept(OrderNotes notes, OrderEvent.OrderRefunded email) {
        long withheld =
                Objects.requireNonNullElse(email.repriced(), 0L)
                        + Objects.requireNonNullElse(email.deduction(), 0L);
        var order = order(notes);
        long price =
                shop.orders.adjustmentsOf(notes.id).stream()
                        .filter(it -> it.amount() == email.amount())
                        .mapToLong(MerchantInvariantChecker::priceOfRemoved)
                        .max()
                        .orElse(0);
        long most =
                Math.max(price, order.status().isEnded() ? order.total() + notes.deductions : 0);
        require(
                withheld == 0 || email.amount() + withheld <= most + ROUNDING,
                EMAILED,
                "An email says that %,d were refunded and %,d withheld, for goods that had cost %,d.",
                email.amount(),
                withheld,
                most);
    }

    /// Returns the price of the removed units with the delivery that they needed. It is the price
    /// before the coupon, because a fixed amount stays with the other units.
    private static long priceOfRemoved(Adjustment adjustment) {
        var before = adjustment.before();
        return before.lines().stream()
                        .filter(it -> it.quantity() > 0)
                        .mapToLong(
                                it -> priceOfRemoved(it, adjustment.after().lineOf(it.productId())))
                        .sum()
                + Math.max(0, before.deliveryCost() - adjustment.after().deliveryCost());
    }

    /// A single bottle costs more than the average of a line that also fills a mixed case.
    private static long priceOfRemoved(LineItem before, LineItem after) {
        long price = before.price() + before.goodwill();
        return Math.max(
                (price + before.couponShare())
                        * (before.quantity() - after.quantity())
                        / before.quantity(),
                price - after.price() - after.goodwill());
    }

    // 9. All recorded money has paid for wine or is a task for staff, and nothing unpaid leaves the
    // shop.

    private void theCashAddsUp(OrderNotes notes) {
        var order = order(notes);
        if (order.offlinePayment() == null) {
            return;
        }
        long toPayBack =
                order.offline().surplus() + shop.orders.refunded(notes.id, RefundState.DUE);
        long price = order.status().awaitsPayment() ? order.total() : costInCash(notes);
        require(
                notes.cash() + order.offline().moneyMissing() - toPayBack == price
                        && (order.offline().moneyMissing() == 0 || toPayBack == 0),
                CASH,
                "The shop has %,d for %s, and may keep %,d. It asks for %,d, and wants to pay %,d back.",
                notes.cash(),
                notes,
                price,
                order.offline().moneyMissing(),
                toPayBack);
        require(
                !order.status().awaitsPayment() || notes.cash() < price,
                CASH,
                "%s has all its money, and is still unpaid.",
                notes);
    }

    /// Is called when staff have taken money in the store, and have tried to hand the order over.
    void paidAtPickup(OrderNotes notes) {
        require(
                order(notes).status() == OrderStatus.COLLECTED,
                CASH,
                "%s has paid at the counter, and does not get %s.",
                notes.customer,
                notes);
    }

    /// Is called when bottles have left the shop, or staff have paid money back.
    void requireCash(OrderNotes notes) {
        require(
                notes.cash() >= costInCash(notes),
                CASH,
                "The shop is left with %,d for %s, which costs %,d.",
                notes.cash(),
                notes,
                costInCash(notes));
    }

    private long costInCash(OrderNotes notes) {
        return shop.orders.paidOffline(notes.id) > 0 ? shop.cost(notes) : 0;
    }

    // 10. The POS takes the bottle with the weakest claim, and no order counts on a bottle that is
    // gone.

    private void eachOrderHasItsBottles(Bottles inStore, Bottles spare) {
        var mayLeave = shop.keptBy(it -> SimulatedShop.hasCommittedStock(it) && it.hold() == null);
        var unpaid = shop.keptBy(SimulatedShop::hasHeldStock);
        for (var wine : Wine.values()) {
            require(
                    mayLeave.count(wine) <= inStore.count(wine),
                    POS,
                    "Staff may hand over %d × %s, and the store has %d.",
                    mayLeave.count(wine),
                    wine,
                    inStore.count(wine));
            require(
                    unpaid.count(wine) <= Math.max(0, spare.count(wine)),
                    POS,
                    "Customers are asked to pay for %d × %s, and %d are left for them.",
                    unpaid.count(wine),
                    wine,
                    spare.count(wine));
        }
        for (var notes : shop.notes()) {
            require(
                    order(notes).hold() != FulfilmentHold.SHORT
                            || !notes.kept.among(lacking).isEmpty(),
                    POS,
                    "%s is on hold, although its bottles are there.",
                    notes);
        }
    }

    /// Is called for a count that has found all bottles of the store.
    void wasCountedRight(Wine wine, int counted) {
        int inBooks = shop.inBooks(wine);
        require(
                inBooks == counted,
                POS,
                "A correct count changes %s by %d.",
                wine,
                counted - inBooks);
    }

    /// Is called after a sale at the POS.
    ///
    /// @param claimed how many more units were sold than were free
    /// @param unpaid the unpaid orders of the wine before the sale, the oldest first
    void posTook(Wine wine, int claimed, List<OrderNotes> unpaid) {
        int needed = claimed;
        boolean isNewerKept = false;
        for (var notes : unpaid.reversed()) {
            var order = order(notes);
            // Only the ids of ordinary orders rise with time in this shop.
            if (order.terms().saleId() != null) {
                continue;
            }
            if (order.status().isEnded()) {
                require(
                        needed > 0 && !isNewerKept,
                        POS,
                        "%s has lost its bottles before its turn.",
                        notes);
                require(
                        order.progress().reason() == CancelReason.SOLD_AT_POS,
                        POS,
                        "%s has ended as %s.",
                        notes,
                        order.progress().reason());
                needed -= notes.kept.count(wine);
            } else {
                isNewerKept = true;
            }
        }
    }

    // 11. Cancelling does not get around the minimum of an offer, and cancelling one wine leaves
    // the others.

    /// Is called when a customer has cancelled bottles.
    void customerCancelled(OrderNotes notes) {
        var order = order(notes);
        int minimum = shop.saleOf(order).map(it -> it.current().plan().minimumBottles()).orElse(0);
        require(
                order.status().isEnded()
                        || order.terms().origin() == OrderOrigin.ALLOCATION_REQUEST
                        || notes.wanted().singleBottles() >= minimum,
                OFFER,
                "%s keeps %s of an offer with a minimum of %d.",
                notes.customer,
                notes.kept,
                minimum);
    }

    /// Is called for each order of the offer that had not ended before.
    void wineWasCancelled(OrderNotes notes, Wine wine) {
        var order = order(notes);
        if (order.status().isEnded()) {
            var others = notes.kept.minus(shop.cancelledWines(notes));
            require(others.isEmpty(), OFFER, "%s has also lost %s.", notes, others);
        } else {
            require(
                    notes.kept.count(wine) == 0
                            || order.status().isDispatched()
                            || order.holds().inDoubt(),
                    OFFER,
                    "%s still has %s.",
                    notes,
                    wine);
        }
    }

    // 12. A ballot gives a customer no more than the last entry asked for and the merchant allows.

    private void checkWins() {
        Map<Customer, Bottles> wins = new EnumMap<>(Customer.class);
        for (var notes : shop.notes()) {
            if (order(notes).terms().origin() == OrderOrigin.BALLOT) {
                var won = wins.merge(notes.customer, notes.ordered, Bottles::plus);
                var requested = shop.requestedInBallot.getOrDefault(notes.customer, Bottles.NONE);
                var winsMax = shop.sales.get(SaleKind.BALLOT).current().plan().ballot().winsMax();
                require(
                        won.among(requested).equals(won)
                                && (winsMax == null || won.wines().size() <= winsMax),
                        BALLOT,
                        "%s has asked for %s, and has won %s.",
                        notes.customer,
                        requested,
                        won);
            }
        }
    }

    // 13. The published files of a ballot pass the verifier, whatever happens to its orders.

    private void checkOutcomes() {
        var sale = shop.sales.get(SaleKind.BALLOT);
        if (sale != null && sale.ballot.progress().resultHash() != null) {
            try {
                sale.verifyBallot();
            } catch (Violation rejected) {
                throw new InvariantViolation(OUTCOMES, "%s.", rejected.getMessage());
            }
        }
    }

    // 14. A mistake followed by its correction leaves the same stock, money and reports as no
    // mistake.

    /// Is called when staff have recorded money for an unpaid order, and have withdrawn the entry.
    ///
    /// @param before the result of [MistakenTwins#standingOf] before the mistake
    void mistakeWasCorrected(OrderNotes notes, List<?> before, MistakenTwins.Ending ending) {
        var after = MistakenTwins.standingOf(shop, notes);
        require(after.equals(before), CORRECTED, "The shop had %s, and has %s.", before, after);
        var twins = new MistakenTwins(notes, Place.of(order(notes)), ending);
        var with = twins.play(true);
        var without = twins.play(false);
        require(
                with.equals(without),
                CORRECTED,
                "After the %s, the shop has %s, and %s without the mistake.",
                ending,
                with,
                without);
    }

    /// This also holds for the orders that are not unpaid again after a correction.
    private void theBooksHaveOnlyMoneyThatMoved(OrderNotes notes) {
        var order = order(notes);
        if (order.offlinePayment() == null || account(notes).captured > 0) {
            return;
        }
        var report = shop.reportOf(notes);
        long kept =
                notes.bought == null || order.offline().moneyMissing() > 0
                        ? 0
                        : notes.cash() - order.offline().surplus();
        require(
                report.gross() == kept && report.returned() == notes.refundedByHand,
                CORRECTED,
                "The books have %,d after refunds of %,d for %s. It has paid %,d after refunds of %,d.",
                report.gross(),
                report.returned(),
                notes,
                kept,
                notes.refundedByHand);
    }

    // 15. A booking never changes.

    private void earlierBookingsStay(OrderNotes notes) {
        var now = shop.allBookingsOf(notes);
        for (int index = 0; index < notes.booked.size(); index++) {
            var present = index < now.size() ? now.get(index) : null;
            require(
                    present != null && isSameBooking(notes.booked.get(index), present),
                    APPEND_ONLY,
                    "%s had %s, and has %s in its place.",
                    notes,
                    notes.booked.get(index),
                    present);
        }
        notes.booked = now;
    }

    /// A claim gives a guest's bookings to the account, and changes nothing else.
    private static boolean isSameBooking(Booking was, Booking is) {
        return is.equals(
                new Booking(
                        was.at(),
                        was.kind(),
                        was.orderId(),
                        is.customerId(),
                        was.saleId(),
                        was.reference(),
                        was.method(),
                        was.country(),
                        was.vatPercent(),
                        was.hasZoneVat(),
                        was.isExport(),
                        was.lines()));
    }

    // 16. What is kept of an order is booked with the VAT of the place that it goes to.

    private void theVatIsThatOfTheDestination(OrderNotes notes) {
        var place = Place.of(order(notes));
        var rate = order(notes).conditions().vat();
        require(
                place.vatPercent().equals(rate.percent())
                        && rate.isExport() == (place == Place.TOKYO),
                DESTINATION,
                "%s has %s for %s.",
                notes,
                rate,
                place);
        long kept = notes.booked.stream().mapToLong(Booking::amount).sum();
        for (var each : Place.values()) {
            var there =
                    notes.booked.stream()
                            .filter(it ->
                                    each.country()
                                                    .equals(
                                                            Objects.requireNonNullElse(
                                                                    it.country(), "KR"))
                                            && each.vatPercent().equals(it.vatPercent()))
                            .toList();
            long gross = there.stream().mapToLong(Booking::amount).sum();
            long vat = there.stream().mapToLong(Booking::vat).sum();
            require(
                    gross == (each.country().equals(place.country()) ? kept : 0)
                            && vat == PurchaseVat.includedIn(gross, each.vatPercent()),
                    DESTINATION,
                    "%s is for %s. Of its %,d, the books have %,d with VAT of %,d for %s.",
                    notes,
                    place,
                    kept,
                    gross,
                    vat,
                    each.country());
        }
    }

    // What can be seen from outside.

    /// Returns what this order and the paid orders in its box cost together.
    long costOfBox(OrderNotes notes) {
        return paidBoxOf(notes).sum(shop::cost) + (notes.bought == null ? shop.cost(notes) : 0);
    }

    private BoxOfGoods paidBoxOf(OrderNotes notes) {
        var paid =
                shop.boxOf(notes).stream()
                        .filter(it -> it.bought != null)
                        .sorted(Comparator.comparing(it -> order(it).dispatch().isAddedToBox()))
                        .toList();
        return new BoxOfGoods(
                paid.isEmpty() ? Place.of(order(notes)) : paid.getFirst().paidFor,
                paid.stream().map(it -> Goods.of(it, order(it))).toList());
    }

    /// An order that ends gets its deductions back.
    private long deductions(OrderNotes notes) {
        return order(notes).status().isEnded() ? 0 : notes.deductions;
    }

    private static boolean isPaid(Order order) {
        return order.status() == OrderStatus.PREPARING
                || order.status() == OrderStatus.READY
                || order.status().isDispatched();
    }

    private boolean isDisputed(OrderNotes notes) {
        var dispute = account(notes).dispute;
        return dispute != null && dispute.status() == DisputeStatus.OPEN;
    }

    private long chargedBack(OrderNotes notes) {
        var dispute = account(notes).dispute;
        return dispute != null && dispute.status() == DisputeStatus.LOST ? dispute.amount() : 0;
    }

    private SimulatedProvider.Account account(OrderNotes notes) {
        return shop.provider.accountOf(notes.id);
    }

    private Order order(OrderNotes notes) {
        return shop.orders.get(notes.id);
    }

    static void require(boolean holds, String invariant, String instead, Object... values) {
        if (!holds) {
            throw new InvariantViolation(invariant, instead, values);
        }
    }
}
