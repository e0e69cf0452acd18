package com.winemall.order.orders.core.actions;

import com.winemall.order.orders.core.billing.BoxMember;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.pricing.LineSplit;
import com.winemall.order.orders.core.refunds.OrderDispute;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The preconditions of an order's actions: the [ActionTable], and the conditions that it cannot
/// express. They depend only on the order's state. The rule that takes an action checks the
/// request's content, such as its amount. Has no side effects.
///
/// @param byStaff false if the order's customer acts, or the shop does so on their behalf
public record ActionRules(Order order, OrderFacts facts, boolean byStaff) {

    /// Orders that have ended count too, because each change locks and prices all of them.
    public static final int ORDERS_IN_BOX_MAX = 10;

    /// WCAG 2.2.1 requires that a user can extend a time limit at least ten times.
    private static final int EXTENSIONS_MAX = 10;

    /// No transfer takes this long, and staff must not sell at the prices of any earlier time.
    private static final Duration REINSTATEMENT_PERIOD = Duration.ofDays(30);

    /// Returns why the order does not allow the action now, or empty if it does.
    public Optional<Refusal> refusalOf(OrderAction action) {
        return refusalOf(action, facts.now());
    }

    /// Like [#refusalOf(OrderAction)], for a request that the shop received earlier.
    public Optional<Refusal> refusalOf(OrderAction action, Instant requestedAt) {
        // Staff can add wines through any order of a box, and its first order decides.
        var first = action == OrderAction.ADD_WINES && byStaff ? firstInBox() : null;
        if (first != null) {
            return new ActionRules(first, facts, true).refusalOf(action);
        }
        var obstacle = methodObstacle(action);
        if (obstacle == null && !ActionTable.allows(action, order.status())) {
            obstacle = statusObstacle(action, order);
        }
        if (obstacle != null) {
            return Optional.of(refusal(action, obstacle));
        }
        var hold = blockingHold(action);
        return hold != null
                ? Optional.of(refusal(action, hold))
                : Optional.ofNullable(condition(action, requestedAt))
                        .map(it -> refusal(action, it));
    }

    /// For an obstacle that only the request can find, such as one that depends on its content.
    public Refusal refusal(OrderAction action, Obstacle obstacle) {
        return new Refusal(action, obstacle, order.status(), null);
    }

    public Refusal refusal(OrderAction action, FulfilmentHold hold) {
        return new Refusal(action, Obstacle.ORDER_ON_HOLD, order.status(), hold);
    }

    /// Returns whether an allowed action would change nothing. Such a request is idempotent, and
    /// succeeds.
    public boolean isRedundant(OrderAction action) {
        return switch (action) {
            case SEND_TO_CELLAR -> !anyInParcel(it -> it.handover().sentToCellarAt() == null);
            case PACK ->
                    !anyInParcel(it ->
                            it.handover().packedAt() == null
                                    || it.dispatch().hasUncheckedContents());
            case UNPACK -> !anyInParcel(it -> it.handover().inCellarSince() != null);
            case RELEASE_HOLD -> order.holds().released(order.hold()).equals(order.holds());
            case CANCEL ->
                    order.status().isEnded()
                            || (order.status().awaitsSagaOutcome()
                                    && order.progress().cancellation() != null);
            default -> false;
        };
    }

    /// Decides about [OrderAction#PAY] without [OrderFacts], which the payment path does not load.
    public static @Nullable Obstacle paymentObstacle(Order order, Instant now) {
        if (!ActionTable.allows(OrderAction.PAY, order.status())) {
            return statusObstacle(OrderAction.PAY, order);
        }
        return unless(now.isBefore(order.grace().payableUntil()), Obstacle.PAYMENT_WINDOW_CLOSED);
    }

    private static Obstacle statusObstacle(OrderAction action, Order order) {
        boolean pays = action == OrderAction.PAY || action == OrderAction.CHOOSE_PAYMENT_METHOD;
        return pays && order.status() == OrderStatus.TIMEOUT
                ? Obstacle.PAYMENT_WINDOW_CLOSED
                : Obstacle.WRONG_STATUS;
    }

    /// A step that does not fit the way in which the order reaches its customer is refused as such,
    /// whatever its status and holds are.
    private @Nullable Obstacle methodObstacle(OrderAction action) {
        return switch (action) {
            case SEND_TO_CELLAR, SHIP -> unlessForDelivery();
            // Packing also confirms the changed contents of a pick-up.
            case PACK -> order.dispatch().hasUncheckedContents() ? null : unlessForDelivery();
            case MAKE_READY ->
                    unless(
                            facts.fulfilment().canReachCustomerBy(order, Fulfilment.Type.PICKUP),
                            Obstacle.NOT_FOR_PICKUP);
            case HAND_OVER -> unless(canBeCollected(), Obstacle.WRONG_STATUS);
            case SWITCH_TO_PICKUP ->
                    unless(facts.fulfilment().pickup(), Obstacle.METHOD_NOT_OFFERED);
            case SWITCH_TO_DELIVERY ->
                    unless(facts.fulfilment().delivery(), Obstacle.METHOD_NOT_OFFERED);
            default -> null;
        };
    }

    private @Nullable FulfilmentHold blockingHold(OrderAction action) {
        if (action == OrderAction.RECORD_REPAYMENT && order.offline().isReversed()) {
            return FulfilmentHold.DISPUTE;
        }
        // A parcel in transit has left, and the items of an unpaid order leave no money to refund.
        if ((action == OrderAction.SHIP && order.status() == OrderStatus.SHIPPING)
                || (action == OrderAction.CANCEL_ITEMS && !order.status().isPaid())) {
            return null;
        }
        var hold = order.hold();
        if (hold != null && !ActionTable.allows(action, hold)) {
            return hold;
        }
        // A finding of the audit also counts behind another hold, and on an unpaid order.
        if (order.holds().inDoubt() && !ActionTable.allows(action, FulfilmentHold.IN_DOUBT)) {
            return FulfilmentHold.IN_DOUBT;
        }
        boolean movesParcel =
                action == OrderAction.SEND_TO_CELLAR
                        || action == OrderAction.PACK
                        || action == OrderAction.SHIP;
        return movesParcel
                ? companions().stream()
                        .map(Order::hold)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null)
                : null;
    }

    /// Returns the unmet condition of an action that the status and the holds allow.
    private @Nullable Obstacle condition(OrderAction action, Instant at) {
        return switch (action) {
            case PAY, CHOOSE_PAYMENT_METHOD -> paymentObstacle(order, at);
            case EXTEND_PAYMENT -> toExtendPayment(at);
            case EXTEND_DEADLINE -> unless(!order.isOverdue(at), Obstacle.DEADLINE_FIXED);
            case RECORD_MONEY ->
                    unless(order.offlinePayment() != null, Obstacle.NO_OFFLINE_PAYMENT);
            case RECORD_REPAYMENT ->
                    order.offlinePayment() == null
                            ? Obstacle.NO_OFFLINE_PAYMENT
                            : unless(order.offline().surplus() > 0, Obstacle.NO_SURPLUS);
            case REINSTATE -> toReinstate(at);
            // A free order skips the payment, which would have required the address first.
            case CHOOSE_FULFILMENT ->
                    unless(
                            !order.status().isPaid() || facts.fulfilment().lacksAddress(order),
                            Obstacle.WRONG_STATUS);
            case CHANGE_ADDRESS -> toChangeAddress();
            case SWITCH_TO_PICKUP -> toSwitchTo(Fulfilment.Type.PICKUP);
            case SWITCH_TO_DELIVERY -> toSwitchTo(Fulfilment.Type.DELIVERY);
            case JOIN_BOX -> toJoinBox();
            case ADD_WINES -> toAddWines();
            case POSTPONE -> unlessForDelivery();
            case SEND_TO_CELLAR -> unless(order.fulfilment() != null, Obstacle.FULFILMENT_MISSING);
            case PACK -> toPack();
            case SHIP -> toShip();
            case UNDO_SHIPMENT -> unless(!anyInParcel(Order::isRefunded), Obstacle.REFUNDED);
            case MAKE_READY, HAND_OVER -> toLeaveShop();
            case CANCEL -> toCancel();
            case CANCEL_ITEMS -> toCancelItems();
            case WITHDRAW -> toWithdraw(at);
            case REFUND -> unless(!isDisputedBeyondInquiry(), Obstacle.PAYMENT_DISPUTED);
            case REPLACE ->
                    isReplacement()
                            ? Obstacle.IS_REPLACEMENT
                            : unless(!order.isRefunded(), Obstacle.REFUNDED);
            case RELEASE_HOLD, UNPACK, DELIVER, UNDO_DELIVERY, UNDO_READINESS -> null;
        };
    }

    // Payment.

    private @Nullable Obstacle toExtendPayment(Instant at) {
        if (order.isOverdue(at)
                || order.deadline().graceEndsAt() != null
                || order.offlinePayment() != null) {
            return Obstacle.DEADLINE_FIXED;
        }
        if (order.terms().saleId() != null) {
            return Obstacle.OTHERS_WAITING;
        }
        return unless(
                order.deadline().extensions() < EXTENSIONS_MAX, Obstacle.EXTENSION_LIMIT_REACHED);
    }

    /// Staff can try again with a new order that the saga has rejected.
    private @Nullable Obstacle toReinstate(Instant at) {
        if (order.offlinePayment() == null) {
            return Obstacle.NO_OFFLINE_PAYMENT;
        }
        if (order.status() != OrderStatus.TIMEOUT && !order.wasRejected()) {
            return Obstacle.WRONG_STATUS;
        }
        if (order.corrections().reinstatedAs() != null) {
            return Obstacle.ALREADY_REINSTATED;
        }
        var endedAt =
                Objects.requireNonNullElse(order.deadline().paymentDueAt(), order.placement().at());
        if (at.isAfter(endedAt.plus(REINSTATEMENT_PERIOD))) {
            return Obstacle.LAPSED_TOO_LONG_AGO;
        }
        return unless(order.progress().dueAt() == null, Obstacle.STOCK_NOT_RELEASED);
    }

    // Destination.

    /// Staff can give an address to a paid order whose customer has chosen neither method. They can
    /// also correct the address of an order in the cellar, which then has to be packed again.
    private @Nullable Obstacle toChangeAddress() {
        if (!isForDelivery()) {
            return Obstacle.NOT_FOR_DELIVERY;
        }
        boolean mayAddOne =
                order.status().isPaid() && (byStaff || facts.fulfilment().lacksAddress(order));
        if (order.fulfilment() == null && !mayAddOne) {
            return Obstacle.FULFILMENT_MISSING;
        }
        Predicate<Order> isFinal =
                it ->
                        it.status() == OrderStatus.PREPARING
                                && (byStaff
                                                ? it.handover().packedAt()
                                                : it.handover().inCellarSince())
                                        != null;
        return unless(
                !isFinal.test(order) && othersInBox().stream().noneMatch(isFinal),
                Obstacle.ORDER_PACKED);
    }

    private @Nullable Obstacle toSwitchTo(Fulfilment.Type type) {
        if (order.handover().packedAt() != null) {
            return Obstacle.ORDER_PACKED;
        }
        // If its payment were corrected, the order would again await payment at pick-up.
        if (type == Fulfilment.Type.DELIVERY && order.offline().paysAtPickup()) {
            return Obstacle.NOT_FOR_DELIVERY;
        }
        return unless(
                othersInBox().stream().allMatch(it -> it.status().isEnded()), Obstacle.BOX_SHARED);
    }

    private @Nullable Obstacle toJoinBox() {
        if (order.offline().paysAtPickup()) {
            return Obstacle.NOT_FOR_DELIVERY;
        }
        return unless(order.bill().wines() >= facts.chargeMin(), Obstacle.BELOW_MINIMUM_CHARGE);
    }

    /// An added order cannot take further ones. Otherwise one delivery cost could pay for parcel
    /// after parcel. Nor can a replacement, because its customer pays no delivery cost.
    private @Nullable Obstacle toAddWines() {
        var destination = order.fulfilment();
        if (destination == null || destination.type() != Fulfilment.Type.DELIVERY) {
            return Obstacle.NOT_FOR_DELIVERY;
        }
        if (isReplacement()) {
            return Obstacle.IS_REPLACEMENT;
        }
        if (order.dispatch().isAddedToBox()) {
            return Obstacle.ADDED_TO_BOX;
        }
        if (order.handover().inCellarSince() != null) {
            return Obstacle.IN_CELLAR;
        }
        if (othersInBox().size() + 1 >= ORDERS_IN_BOX_MAX) {
            return Obstacle.BOX_FULL;
        }
        var shop = facts.fulfilment();
        if (!shop.delivery()) {
            return Obstacle.METHOD_NOT_OFFERED;
        }
        var rate = shop.rateTo(destination).orElse(null);
        if (rate == null) {
            return Obstacle.COUNTRY_NOT_SERVED;
        }
        // The first order's rate prices the whole box, so it has to be the rate of the address.
        return unless(
                BoxMember.of(order).basis().sent()
                        && order.conditions()
                                .rateInZoneOf(rate)
                                .equals(order.conditions().delivery()),
                Obstacle.DELIVERY_NOT_PRICED);
    }

    // Fulfilment.

    private @Nullable Obstacle toPack() {
        if (order.dispatch().hasUncheckedContents()) {
            return null;
        }
        return order.status() == OrderStatus.READY
                ? Obstacle.WRONG_STATUS
                : unless(order.fulfilment() != null, Obstacle.FULFILMENT_MISSING);
    }

    /// A shared box ships only when all of it is marked as packed, because a slip may have been
    /// printed before an order was added, cancelled or put on hold.
    private @Nullable Obstacle toShip() {
        if (order.status() == OrderStatus.SHIPPING) {
            return unless(!order.isRefunded(), Obstacle.REFUNDED);
        }
        if (order.handover().boxId() != null
                && (anyInParcel(it -> it.handover().packedAt() == null)
                        || othersInBox().stream()
                                .anyMatch(it -> it.status() == OrderStatus.PAYING))) {
            return Obstacle.BOX_NOT_PACKED;
        }
        var obstacle = toLeaveShop();
        if (obstacle != null) {
            return obstacle;
        }
        // The label may have been printed before the address was changed.
        return unless(
                order.handover().addressChangedAt() == null || order.handover().packedAt() != null,
                Obstacle.ADDRESS_CHANGED);
    }

    /// An unpaid order whose money is recorded has to wait for the saga.
    private boolean canBeCollected() {
        return order.dispatch().openPickup() != null
                && !order.isOverdue(facts.now())
                && !order.offline().isCovered();
    }

    private @Nullable Obstacle toLeaveShop() {
        if (facts.isShippingStopped()) {
            return Obstacle.SHIPPING_STOPPED;
        }
        if (isReplacement() && !isOriginalPaidFor()) {
            return Obstacle.REPLACEMENT_NOT_PAID_FOR;
        }
        // The box may have been filled before units were cancelled or refunded.
        return unless(order.handover().contentsChangedAt() == null, Obstacle.CONTENTS_CHANGED);
    }

    /// Returns false if the replaced bottles were refunded, or their payment is in question.
    private boolean isOriginalPaidFor() {
        var original = facts.originalOf(order);
        var units = order.bill().remainingLines().stream().map(LineItem::toOrderLine).toList();
        return original.status().isDispatched()
                && original.hold() == null
                && !original.isRefunded()
                && LineSplit.of(original.lines(), units).isPresent();
    }

    // Cancellations and returns.

    /// A customer's cancellation must not refund the delivery that other paid orders of the box
    /// need. Staff can cancel nevertheless, and the shop then bears the cost.
    private @Nullable Obstacle toCancel() {
        if (byStaff || order.status() != OrderStatus.PREPARING) {
            return null;
        }
        if (needsStaff()) {
            return Obstacle.IN_CELLAR;
        }
        return unless(
                order.dispatch().isAddedToBox()
                        || othersInBox().stream()
                                .noneMatch(it ->
                                        it.status().isPaid() || it.status() == OrderStatus.PAYING),
                Obstacle.HAS_ADDED_ORDERS);
    }

    private @Nullable Obstacle toCancelItems() {
        if (!byStaff && needsStaff()) {
            return Obstacle.IN_CELLAR;
        }
        return unless(order.bill().units() > 1, Obstacle.LAST_UNIT);
    }

    /// The parcel of an order in the cellar may be leaving.
    private boolean needsStaff() {
        return order.status() == OrderStatus.PREPARING && order.handover().inCellarSince() != null;
    }

    private @Nullable Obstacle toWithdraw(Instant at) {
        if (isReplacement()) {
            return Obstacle.IS_REPLACEMENT;
        }
        if (!facts.withdrawalPeriodOf(order).accepts(at)) {
            return Obstacle.WITHDRAWAL_PERIOD_OVER;
        }
        return unless(
                order.holds().unitsWithdrawn() < order.bill().units(), Obstacle.NOTHING_TO_RETURN);
    }

    /// The provider still accepts refunds during an inquiry. An order without a payment hold has no
    /// dispute, which saves the query.
    private boolean isDisputedBeyondInquiry() {
        return order.holds().paymentHold() != null
                && (order.offline().isReversed()
                        || facts.disputesOf(order).stream()
                                .map(OrderDispute::dispute)
                                .anyMatch(Dispute::blocksRefunds));
    }

    // What the conditions share.

    private static @Nullable Obstacle unless(boolean isMet, Obstacle obstacle) {
        return isMet ? null : obstacle;
    }

    private @Nullable Obstacle unlessForDelivery() {
        return unless(isForDelivery(), Obstacle.NOT_FOR_DELIVERY);
    }

    private boolean isForDelivery() {
        return facts.fulfilment().canReachCustomerBy(order, Fulfilment.Type.DELIVERY);
    }

    private boolean isReplacement() {
        return order.placement().replaces() != null;
    }

    private List<Order> othersInBox() {
        return order.handover().boxId() == null ? List.of() : facts.othersInBoxOf(order);
    }

    /// Returns null unless this order was added to the box of another.
    private @Nullable Order firstInBox() {
        return othersInBox().stream()
                .filter(it -> it.id().equals(order.handover().boxId()))
                .findAny()
                .orElse(null);
    }

    /// Returns the other orders that are in the same parcel as this one, or are to go into it.
    public List<Order> companions() {
        return order.handover().boxId() == null
                ? List.of()
                : othersInBox().stream().filter(order.dispatch()::travelsWith).toList();
    }

    private boolean anyInParcel(Predicate<Order> test) {
        return test.test(order) || companions().stream().anyMatch(test);
    }
}
