package com.winemall.simulation;

import com.winemall.contracts.CancelReason;
import com.winemall.order.orders.core.Fulfilment;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderOrigin;
import com.winemall.order.orders.core.OrderStatus;
import com.winemall.order.orders.core.PaymentProvider.DisputeStatus;
import com.winemall.order.orders.core.Refund;
import com.winemall.order.orders.core.Withdrawal;
import com.winemall.order.sales.core.SaleKind;
import java.time.Duration;
import java.util.List;

/// What a merchant expects of the shop, whatever customers and staff do. The laws compare the
/// [OrderNotes] with what can be seen from outside: the bottles in the cellar and in parcels, the
/// money at the provider, and the calendar.
final class MerchantLaws {

    private static final String ONCE = "No bottle is refunded, restocked or sold twice.";
    private static final String SHIPPED = "What is shipped is what was paid for and not refunded.";
    private static final String NO_CHEAPER =
            "A customer never pays less by ordering more and cancelling.";
    private static final String NO_DEARER =
            "A customer never pays more for what the shop has done.";
    private static final String MONEY_BACK =
            "All of the money is back exactly when all of the goods are.";
    private static final String WORTH =
            "A bottle that the shop takes back is worth what was paid for it.";
    private static final String DEADLINES =
            "No deadline takes something from a customer who could not act.";

    private static final String DOUBT =
            "Neither bottles nor money leave the shop for an order in doubt.";

    /// Each split of a discount may move a won from one bottle to another.
    private static final long ROUNDING = 20;

    /// The seconds that the actions themselves take are not counted as time to act.
    private static final Duration SLACK = Duration.ofHours(1);

    private final SimulatedShop shop;

    /// For how long customers could take their shares of the allocation.
    private Duration timeToTakeShares = Duration.ZERO;

    MerchantLaws(SimulatedShop shop) {
        this.shop = shop;
    }

    /// Checks the laws that hold at all times.
    void check() {
        for (var notes : shop.notes()) {
            eachBottleIsRefundedOnce(notes);
            nobodyIsOvercharged(notes);
            eachBoxIsPaidFor(notes);
            theMoneyFollowsTheGoods(notes);
            nothingIsRefundedInDoubt(notes);
        }
        eachBottleIsRestockedOnce();
        checkDeadlines();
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

    private void eachBottleIsRestockedOnce() {
        var gone = Bottles.NONE;
        for (var notes : shop.notes()) {
            gone =
                    gone.plus(notes.notRestocked)
                            .plus(isPaid(order(notes)) ? notes.kept : Bottles.NONE);
        }
        for (var wine : Wine.values()) {
            require(
                    shop.stock.gone(wine.id()) == gone.count(wine),
                    ONCE,
                    "%d × %s have left the cellar for good, and the stock has fallen by %d.",
                    gone.count(wine),
                    wine,
                    shop.stock.gone(wine.id()));
        }
    }

    /// Is called when the box of an order was shipped or handed over.
    void boxLeft(OrderNotes notes) {
        require(
                !shop.orders.isShippingStopped,
                DOUBT,
                "%s has left the shop between a rewind and its audit.",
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
        var replaced = order(notes).replaces();
        if (replaced != null) {
            var first = shop.notesOf(replaced);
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

    /// Is called when a customer has cancelled bottles, or was refunded for giving some back. What
    /// the shop has taken out of the order still counts as ordered.
    void customerGaveUpBottles(OrderNotes notes, long costBefore) {
        if (notes.kept.isEmpty() || order(notes).replaces() != null) {
            return;
        }
        var wanted = notes.kept.plus(notes.takenOutByShop);
        long ifOrderedSo =
                notes.kept.listPrice() - notes.coupon.on(wanted) + delivery(notes, wanted);
        // A shop does not ask a customer who has paid for more money.
        long least =
                Math.min(
                        ifOrderedSo - notes.goodwill,
                        isPaid(order(notes)) ? costBefore : Long.MAX_VALUE);
        require(
                cost(notes) >= least - ROUNDING,
                NO_CHEAPER,
                "%s pays %,d for %s. Ordering only that costs %,d.",
                notes.customer,
                cost(notes),
                notes.kept,
                ifOrderedSo);
    }

    private void eachBoxIsPaidFor(OrderNotes notes) {
        var order = order(notes);
        require(
                !order.handover().isAddedToBox()
                        || order.status().isEnded()
                        || shop.orders.get(order.handover().boxId()).reason()
                                != CancelReason.CUSTOMER_REQUEST,
                NO_CHEAPER,
                "%s has cancelled the order that paid for the delivery of %s.",
                notes.customer,
                notes);
    }

    private void nobodyIsOvercharged(OrderNotes notes) {
        if (order(notes).status().isEnded()) {
            return;
        }
        var wanted = notes.kept.plus(notes.takenOutByShop);
        long wines =
                notes.coupon.on(wanted) > 0
                        ? agreedPrice(notes, notes.kept)
                        : notes.kept.listPrice();
        long most =
                order(notes).replaces() == null
                        ? wines + delivery(notes, wanted) + notes.deductions
                        : 0;
        require(
                cost(notes) <= most + ROUNDING,
                NO_DEARER,
                "%s pays %,d for %s, and has agreed to %,d.",
                notes.customer,
                cost(notes),
                notes.kept,
                most);
    }

    private long delivery(OrderNotes notes, Bottles wanted) {
        var way = order(notes).fulfilment();
        boolean isSent = way != null && way.type() == Fulfilment.Type.DELIVERY;
        return isSent
                        && !order(notes).handover().isAddedToBox()
                        && wanted.listPrice() < SimulatedShop.DELIVERY_FREE_FROM
                ? SimulatedShop.DELIVERY_COST
                : 0;
    }

    /// Returns the price of some of the ordered bottles, less their part of the coupon.
    private static long agreedPrice(OrderNotes notes, Bottles bottles) {
        return bottles.listPrice()
                - notes.coupon.on(notes.ordered) * bottles.listPrice() / notes.ordered.listPrice();
    }

    // 3. After any sequence of refunds, all of the money is back exactly when all of the goods are.

    private void theMoneyFollowsTheGoods(OrderNotes notes) {
        long paid = account(notes).captured;
        long back = account(notes).refunded + chargedBack(notes);
        require(
                back <= paid,
                MONEY_BACK,
                "%s has paid %,d for %s, and has got %,d back.",
                notes.customer,
                paid,
                notes,
                back);
        if (notes.kept.isEmpty() || order(notes).status().isEnded()) {
            require(
                    isDisputed(notes)
                            || notes.refundedWhenNamed != null
                            || back >= paid - notes.deductions,
                    MONEY_BACK,
                    "%s keeps nothing of %s, and has got only %,d of %,d back.",
                    notes.customer,
                    notes,
                    back,
                    paid);
        } else if (paid > 0 && notes.goodwill == 0 && chargedBack(notes) == 0) {
            require(
                    back < paid,
                    MONEY_BACK,
                    "%s keeps %s of %s, and has all the money back.",
                    notes.customer,
                    notes.kept,
                    notes);
        }
    }

    /// Is called when the shop has cancelled or refunded bottles at their own price.
    void shopTookOutBottles(OrderNotes notes, Bottles bottles, long costBefore) {
        if (order(notes).status().isEnded() || order(notes).replaces() != null) {
            return;
        }
        long worth =
                agreedPrice(notes, bottles)
                        - bottles.wines().stream()
                                .mapToLong(it -> notes.goodwillFor.getOrDefault(it, 0L))
                                .sum();
        require(
                costBefore - cost(notes) >= worth - ROUNDING,
                WORTH,
                "%s gets %,d for %s, and has paid %,d for that.",
                notes.customer,
                costBefore - cost(notes),
                bottles,
                worth);
    }

    // 4. No deadline takes something from a customer who could not act.

    /// Is called before this time passes. The shop is either open or closed for all of it.
    void timePasses(Duration time) {
        if (!shop.isOpen()) {
            return;
        }
        for (var notes : shop.notes()) {
            var order = order(notes);
            if (order.status() != OrderStatus.READY || order.hold() == null) {
                notes.timeToAct.merge(order.status(), time, Duration::plus);
            }
        }
        if (shop.sales.containsKey(SaleKind.ALLOCATION)) {
            timeToTakeShares = timeToTakeShares.plus(time);
        }
    }

    void checkDeadlines() {
        for (var notes : shop.notes()) {
            var order = order(notes);
            boolean isMissed =
                    order.reason() == CancelReason.OVERDUE || order.status() == OrderStatus.TIMEOUT;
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
            if (order.reason() == CancelReason.OVERDUE && chargedBack(notes) == 0) {
                requireTime(
                        notes.timeToAct(OrderStatus.READY),
                        SimulatedShop.TIME_TO_COLLECT,
                        order.hold() == null
                                ? "The shop has cancelled %s as not collected."
                                : "The shop has cancelled %s as not collected, while it was on hold.",
                        notes);
            } else if (order.status() == OrderStatus.TIMEOUT
                    && List.of(OrderOrigin.STAFF, OrderOrigin.WISH).contains(order.origin())) {
                requireTime(
                        notes.timeToAct(OrderStatus.NOTPAYED),
                        SimulatedShop.LONG_TIME_TO_PAY,
                        "The shop has cancelled %s as not paid.",
                        notes);
            }
        }
        var allocation = shop.sales.get(SaleKind.ALLOCATION);
        if (allocation != null
                && allocation.current().status().isOver()
                && allocation.current().cancellation() == null) {
            requireTime(
                    timeToTakeShares,
                    CalendarActions.TIME_TO_DECIDE,
                    "The shares of %s have lapsed.",
                    "the allocation");
        }
    }

    /// Is called when a customer could not announce the return of bottles that have left the shop.
    void returnWasRefused(OrderNotes notes) {
        requireTime(
                notes.timeToAct(order(notes).status()),
                Duration.ofDays(SimulatedShop.LAW.withdrawalDays()),
                "The time to give back wine of %s is over.",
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

    // What can be seen from outside.

    /// Returns what the customer is asked to pay, or has paid and is not getting back.
    long cost(OrderNotes notes) {
        var order = order(notes);
        return order.awaitsPayment()
                ? order.total()
                : account(notes).captured
                        - shop.orders.refundsOf(notes.id).stream().mapToLong(Refund::amount).sum();
    }

    private static boolean isPaid(Order order) {
        return order.status() == OrderStatus.PREPARING
                || order.status() == OrderStatus.READY
                || order.status().hasLeft();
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

    private static void require(boolean holds, String law, String instead, Object... values) {
        if (!holds) {
            throw new BrokenLaw(law, instead, values);
        }
    }
}
