package com.winemall.simulation;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.order.orders.core.actions.ActionRules;
import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.actions.OrderAction;
import com.winemall.order.orders.core.actions.Refusal;
import com.winemall.order.orders.core.billing.AdjustOrder;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.order.MoneyEntry;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PayOrder;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.rules.CancellationOutcome;
import com.winemall.order.orders.core.rules.ExtensionRules;
import com.winemall.order.orders.core.rules.FulfilmentRules;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OfflinePaymentRules;
import com.winemall.order.orders.core.rules.ReinstatementRules;
import com.winemall.order.orders.core.rules.ReplacementRules;
import com.winemall.order.orders.core.rules.WithdrawalRules;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/// Requests each action of an order in a transaction that is thrown away. An offered action has to
/// succeed, and a blocked one has to fail for the stated reason.
final class OfferedActionChecker {

    private static final String INVARIANT = "An order's actions tell what a request would do.";
    private static final Order.Staff STAFF =
            new Order.Staff(StaffActions.STAFF_ID, StaffActions.STAFF);

    /// The actions whose preconditions differ for customers and staff.
    private static final Set<OrderAction> FOR_BOTH =
            EnumSet.of(OrderAction.CHANGE_ADDRESS, OrderAction.CANCEL, OrderAction.CANCEL_ITEMS);

    final Set<OrderAction> succeeded = EnumSet.noneOf(OrderAction.class);

    private final SimulatedShop shop;

    OfferedActionChecker(SimulatedShop shop) {
        this.shop = shop;
    }

    void check(OrderNotes notes) {
        for (var action : OrderAction.values()) {
            check(notes, action, true);
            if (FOR_BOTH.contains(action)) {
                check(notes, action, false);
            }
        }
    }

    private void check(OrderNotes notes, OrderAction action, boolean byStaff) {
        var batch = shop.orders.trial(List.of(notes.id));
        var locked = batch.get(notes.id);
        var rules = new ActionRules(locked.order(), batch.facts(), byStaff);
        var refusal = rules.refusalOf(action);
        boolean isRedundant = refusal.isEmpty() && rules.isRedundant(action);
        // Opening a batch can move a deadline.
        var before = locked.order().state();
        int events = batch.events().size();

        var result = request(action, locked, byStaff);

        if (result instanceof Result.Unsuitable) {
            return;
        }
        var expected =
                refusal.<Result>map(it -> new Result.Refused(it.detail()))
                        .orElse(new Result.Taken());
        // The page learns of a rejected amount or quantity from the quote.
        boolean isAboutContent = refusal.isEmpty() && result instanceof Result.ContentRejected;
        if (!isAboutContent && !result.matches(expected)) {
            throw new InvariantViolation(
                    INVARIANT,
                    action + " of %s was listed as %s, and was %s.",
                    notes,
                    expected,
                    result);
        }
        if ((refusal.isPresent() || isRedundant)
                && (!locked.order().state().equals(before) || batch.events().size() > events)) {
            throw new InvariantViolation(
                    INVARIANT, action + " of %s was not offered, and changed the order.", notes);
        }
        if (result instanceof Result.Taken && !isRedundant) {
            succeeded.add(action);
        }
    }

    /// Sends content that the order accepts, as far as there is any.
    private Result request(OrderAction action, LockedOrder it, boolean byStaff) {
        var order = it.order();
        var oneUnit =
                order.bill().remainingLines().stream()
                        .limit(1)
                        .map(line -> new OrderLine(line.productId(), 1))
                        .toList();
        var cancellation =
                new Order.Cancellation(
                        byStaff ? CancelReason.OPERATOR : CancelReason.CUSTOMER_REQUEST, null);
        var destination = Objects.requireNonNullElse(order.fulfilment(), Place.SEOUL.fulfilment);
        var address =
                (destination.address() == null ? Place.SEOUL.fulfilment : destination)
                        .withNote("A new note");
        return switch (action) {
            case PAY -> Result.ofPayment(it.payment().checkOut(destination, null, null), order);
            case CHOOSE_PAYMENT_METHOD ->
                    Result.ofPayment(
                            it.offlinePayment().choose(sameMethod(order, destination)), order);
            case EXTEND_PAYMENT -> Result.of(it.extension().request(false));
            case EXTEND_DEADLINE ->
                    Result.of(it.extension().extendTo(shop.now().plus(Duration.ofDays(89))));
            case RECORD_MONEY ->
                    Result.of(it.offlinePayment().record(entry(MoneyEntry.Kind.RECEIVED, 1), true));
            case RECORD_REPAYMENT ->
                    Result.of(it.offlinePayment().record(entry(MoneyEntry.Kind.REPAID, 1), true));
            case REINSTATE -> reinstate(it);
            case CHOOSE_FULFILMENT -> Result.of(it.fulfilment().choose(destination));
            case CHANGE_ADDRESS -> Result.of(it.box().changeAddress(address, byStaff));
            case SWITCH_TO_PICKUP ->
                    Place.STORE.fulfilment.equals(order.fulfilment())
                            ? new Result.Unsuitable()
                            : Result.of(it.box().switchTo(Place.STORE.fulfilment));
            case SWITCH_TO_DELIVERY -> Result.of(it.box().switchTo(address));
            case JOIN_BOX -> joinBox(it);
            case ADD_WINES -> addWines(it);
            case POSTPONE -> Result.of(it.box().postpone(shop.now().plus(Duration.ofDays(3))));
            case RELEASE_HOLD -> Result.of(it.holds().endReview());
            case SEND_TO_CELLAR -> Result.of(it.box().sendToCellar());
            case PACK -> Result.of(it.box().pack());
            case UNPACK -> Result.of(it.box().unpack());
            case SHIP -> Result.of(it.box().ship(new Shipment("Trial Post", "1")));
            case UNDO_SHIPMENT -> Result.of(it.box().undoShipment());
            case DELIVER -> Result.of(it.box().deliver());
            case UNDO_DELIVERY -> Result.of(it.box().undoDelivery());
            case MAKE_READY -> Result.of(it.pickup().ready(null, StaffActions.CODE));
            case UNDO_READINESS -> Result.of(it.pickup().undoReadiness());
            case HAND_OVER -> handOver(it);
            case CANCEL ->
                    it.cancel(cancellation)
                                    instanceof CancellationOutcome.NotPossible(_, var detail)
                            ? new Result.Refused(detail)
                            : new Result.Taken();
            // The last unit makes it a cancellation of the order, and a retry finds that done.
            case CANCEL_ITEMS ->
                    order.bill().units() <= 1 || order.status() == OrderStatus.CANCELLED
                            ? new Result.Unsuitable()
                            : Result.of(it.adjustments().cancel(oneUnit, cancellation));
            case WITHDRAW ->
                    it.withdrawals().requestAll(WithdrawalReason.CHANGED_MIND)
                                    instanceof WithdrawalRules.Outcome.NotPossible(var detail)
                            ? new Result.Refused(detail)
                            : new Result.Taken();
            case REFUND ->
                    Result.of(
                            it.adjustments()
                                    .refund(
                                            new AdjustOrder(
                                                    List.of(), 1L, "A reason", null, false)));
            case REPLACE -> replace(it, oneUnit);
        };
    }

    private static OfflinePaymentRules.Choice sameMethod(Order order, Fulfilment destination) {
        var method =
                order.offlinePayment() == null
                        ? PaymentMethod.TRANSFER
                        : order.offlinePayment().method();
        return new OfflinePaymentRules.Choice(
                method, Duration.ofDays(3), StaffActions.CODE, destination, null, null, null);
    }

    private static OfflinePaymentRules.NewEntry entry(MoneyEntry.Kind kind, long amount) {
        return new OfflinePaymentRules.NewEntry(
                new UUID(5, 5), kind, MoneyEntry.Means.CASH, amount, STAFF.name());
    }

    private static Result reinstate(LockedOrder it) {
        var order = it.order();
        var inStock =
                order.lines().stream()
                        .collect(Collectors.toMap(LineItem::productId, LineItem::quantity));
        var payment = entry(MoneyEntry.Kind.RECEIVED, Math.max(1, order.total()));
        return it.reinstatement().place(payment, STAFF, Duration.ofDays(3), inStock)
                        instanceof ReinstatementRules.Outcome.NotPossible(_, var detail)
                ? new Result.Refused(detail)
                : new Result.Taken();
    }

    private Result joinBox(LockedOrder it) {
        var order = it.order();
        return shop.orders.all().stream()
                .filter(first ->
                        first.customerId().equals(order.customerId())
                                && first.status() == OrderStatus.PREPARING)
                .filter(first -> !order.dispatch().isAddedToBox() && !first.id().equals(order.id()))
                .map(first -> shop.orders.trial(List.of(order.id(), first.id())))
                .flatMap(batch ->
                        batch.all().stream()
                                .map(LockedOrder::order)
                                .filter(first -> !first.id().equals(order.id()))
                                .filter(first ->
                                        new ActionRules(first, batch.facts(), false)
                                                .refusalOf(OrderAction.ADD_WINES)
                                                .isEmpty())
                                .map(first -> Result.of(batch.get(order.id()).box().addTo(first))))
                .findFirst()
                .orElseGet(Result.Unsuitable::new);
    }

    /// As `CustomerOrderController`, which starts from the first order of the box.
    private Result addWines(LockedOrder it) {
        var first = Objects.requireNonNullElse(it.order().handover().boxId(), it.order().id());
        return Result.of(shop.orders.trial(List.of(first)).get(first).box().expectAddition());
    }

    private static Result handOver(LockedOrder it) {
        long missing = it.order().offline().moneyMissing();
        return Result.of(
                missing > 0
                        ? it.offlinePayment()
                                .payAtPickup(null, entry(MoneyEntry.Kind.RECEIVED, missing))
                        : it.pickup().collect(null, STAFF.id(), STAFF.name()));
    }

    private static Result replace(LockedOrder it, List<OrderLine> oneUnit) {
        return it.replacements().place(oneUnit, STAFF, Map.of())
                        instanceof ReplacementRules.Outcome.NotPossible(_, var detail)
                ? new Result.ContentRejected(detail)
                : new Result.Taken();
    }

    private sealed interface Result {

        record Taken() implements Result {}

        record Refused(String detail) implements Result {}

        /// The outcome does not tell a refusal from a rejected amount or quantity.
        record ContentRejected(String detail) implements Result {}

        /// The order leaves no way to request exactly this action.
        record Unsuitable() implements Result {}

        default boolean matches(Result expected) {
            return expected.equals(
                    this instanceof ContentRejected(var detail) ? new Refused(detail) : this);
        }

        static Result of(FulfilmentRules.Outcome outcome) {
            return switch (outcome) {
                case FulfilmentRules.Outcome.Done _ -> new Taken();
                case FulfilmentRules.Outcome.Refused(var refusal) -> new Refused(refusal.detail());
                default -> new Refused(outcome.getClass().getSimpleName());
            };
        }

        static Result of(ExtensionRules.Outcome outcome) {
            return switch (outcome) {
                case ExtensionRules.Outcome.Extended _ -> new Taken();
                case ExtensionRules.Outcome.Refused(var refusal) -> new Refused(refusal.detail());
                case ExtensionRules.Outcome.OutOfRange _ -> new ContentRejected("out of range");
            };
        }

        static Result of(AdjustOrder.Outcome outcome) {
            return switch (outcome) {
                case AdjustOrder.Outcome.Adjusted _, AdjustOrder.Outcome.Settled _ -> new Taken();
                case AdjustOrder.Outcome.NotPossible(_, var detail) -> new ContentRejected(detail);
                case AdjustOrder.Outcome.TooMuch(var detail) -> new ContentRejected(detail);
            };
        }

        static Result ofPayment(Optional<PayOrder.Outcome.Rejection> rejection, Order order) {
            return switch (rejection.orElse(null)) {
                case null -> new Taken();
                case PayOrder.Outcome.NotPayable _ -> refused(Obstacle.WRONG_STATUS, order);
                case PayOrder.Outcome.DeadlinePassed _ ->
                        refused(Obstacle.PAYMENT_WINDOW_CLOSED, order);
                case PayOrder.Outcome.Rejection other ->
                        new Refused(other.getClass().getSimpleName());
            };
        }

        private static Result refused(Obstacle obstacle, Order order) {
            return new Refused(
                    new Refusal(OrderAction.PAY, obstacle, order.status(), null).detail());
        }
    }
}
