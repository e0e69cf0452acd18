package com.winemall.orchestrator.saga;

import static java.util.stream.Collectors.toMap;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.AddressChanged;
import com.winemall.contracts.order.OrderEvent.DeliveryUndone;
import com.winemall.contracts.order.OrderEvent.OfflinePaymentRecorded;
import com.winemall.contracts.order.OrderEvent.OrderAddedToBox;
import com.winemall.contracts.order.OrderEvent.OrderAdjusted;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderClaimed;
import com.winemall.contracts.order.OrderEvent.OrderCollected;
import com.winemall.contracts.order.OrderEvent.OrderDelivered;
import com.winemall.contracts.order.OrderEvent.OrderEmailCorrected;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.OrderEvent.OrderReady;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.OrderUpdated;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.order.OrderEvent.PaymentChargedBack;
import com.winemall.contracts.order.OrderEvent.PaymentDisputed;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.order.OrderEvent.PaymentMethodChosen;
import com.winemall.contracts.order.OrderEvent.PaymentPageOpened;
import com.winemall.contracts.order.OrderEvent.PaymentRequestRevised;
import com.winemall.contracts.order.OrderEvent.PaymentTimedOut;
import com.winemall.contracts.order.OrderEvent.PickupStoreRelocated;
import com.winemall.contracts.order.OrderEvent.ReadinessUndone;
import com.winemall.contracts.order.OrderEvent.RefundFailed;
import com.winemall.contracts.order.OrderEvent.ShipmentUndone;
import com.winemall.contracts.order.OrderEvent.WithdrawalEnded;
import com.winemall.contracts.order.OrderEvent.WithdrawalRequested;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.contracts.reply.CouponReply.CouponChecked;
import com.winemall.contracts.reply.CouponReply.CouponRedeemed;
import com.winemall.contracts.reply.CouponReply.CouponRejected;
import com.winemall.contracts.reply.CouponReply.CouponReturned;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.reply.StockReply.HoldAdjusted;
import com.winemall.contracts.reply.StockReply.StockBackordered;
import com.winemall.contracts.reply.StockReply.StockCommitRejected;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.contracts.reply.StockReply.StockRejected;
import com.winemall.contracts.reply.StockReply.StockReleased;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.contracts.reply.StockReply.StockReturned;
import com.winemall.contracts.reply.StockReply.StockSoldAtPos;
import com.winemall.orchestrator.saga.Saga.Cancellation;
import com.winemall.orchestrator.saga.SagaMessage.EventReceived;
import com.winemall.orchestrator.saga.SagaMessage.OperatorRequest;
import com.winemall.orchestrator.saga.SagaMessage.ReplyReceived;
import com.winemall.orchestrator.saga.SagaMessage.Timeout;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

/// The saga's state machine. Given a saga and a message, it returns the next state, the commands
/// and outcomes to send, and the log entries, which a [Transition] collects. It is a pure function
/// (no clock, randomness or I/O), and therefore thread-safe.
///
/// A rejected command triggers compensation of the earlier steps. A command that times out is
/// retried with exponential backoff until it has a reply, and so is a compensation.
@Component
public final class Decider {

    public static final String REPAIR_NOTE = "repair of a finding of the audit";

    /// Consumers ignore an outcome unless its version exceeds every version already published.
    private static final int LOST_VERSIONS_MAX = 1_000;

    private final Map<Integer, SagaDefinition> definitions;
    private final int newestVersion;
    private final SagaTimes times;
    private final ChargeSettings charges;

    @Autowired
    public Decider(SagaTimes times, ChargeSettings charges) {
        this(PlaceOrderSaga.definitions(), times, charges);
    }

    Decider(List<SagaDefinition> definitions, SagaTimes times, ChargeSettings charges) {
        this.newestVersion = definitions.getLast().version();
        this.definitions =
                definitions.stream().collect(toMap(SagaDefinition::version, Function.identity()));
        this.times = times;
        this.charges = charges;
    }

    /// Starts the saga of a new order.
    public Decision start(OrderPlaced order, Instant now) {
        var saga = Saga.initial(order, newestVersion);
        var definition = definitionOf(saga);
        var transition = new Transition(saga, definition, times, now);
        transition.log().add(LogEntry.Kind.PLACED);
        transition.enter(definition.first(saga));
        return transition.changed();
    }

    /// Applies one message to a saga. Duplicate and stale messages leave it unchanged.
    ///
    /// @throws IllegalStateException if the message is impossible in the saga's state
    public Decision decide(Saga saga, SagaMessage message, Instant now) {
        var transition = new Transition(saga, definitionOf(saga), times, now);
        return switch (message) {
            case ReplyReceived(HoldAdjusted reply) -> HoldAdjustments.confirmed(saga, reply, now);
            case ReplyReceived(CouponReturned reply) when HoldAdjustments.isForAdjustment(reply) ->
                    HoldAdjustments.couponReturned(saga, reply, now);
            case EventReceived(OrderAdjusted event) -> HoldAdjustments.requested(saga, event, now);
            case ReplyReceived(StockSoldAtPos reply) -> onStockSoldAtPos(saga, transition, reply);
            case ReplyReceived(var reply) -> onReply(saga, transition, reply);
            case EventReceived(var event) -> onEvent(saga, transition, event);
            case Timeout _ -> onTimeout(saga, transition, now);
            case OperatorRequest request -> onOperatorRequest(saga, transition, request);
        };
    }

    /// The definition the saga was started with. Ends a saga as paid, in any state. The prices
    /// apply if it has none yet.
    public Decision repairAsPaid(
            Saga saga,
            Saga.Reservation prices,
            long discount,
            long seenVersion,
            String actor,
            Instant now) {
        var paid = reset(saga, seenVersion).repairedAsPaid(prices, discount);
        var entry = LogEntry.ofOperator(paid, null, "REPAIR: " + REPAIR_NOTE, actor, now);
        return new Decision(paid, Decision.Verdict.CHANGED, List.of(), List.of(entry));
    }

    /// Cancels a saga in any state and pauses it. Resuming it compensates all steps.
    public Decision repairAsCanceled(
            Saga saga,
            Saga.Cancellation cancellation,
            long seenVersion,
            String actor,
            Instant now) {
        var transition = new Transition(reset(saga, seenVersion), definitionOf(saga), times, now);
        transition
                .log()
                .add(
                        new OperatorRequest(
                                saga.orderId(),
                                SagaMessage.OperatorAction.CANCEL,
                                actor,
                                REPAIR_NOTE,
                                null));
        transition.cancel(cancellation);
        return transition.changed();
    }

    private Saga reset(Saga saga, long seenVersion) {
        var allSteps =
                definitionOf(saga).steps().stream()
                        .filter(step ->
                                step.kind() != Step.Kind.CHECK && step.condition().test(saga))
                        .map(Step::name)
                        .toList();
        return saga.resetForRepair(
                allSteps, Math.max(saga.version(), seenVersion) + LOST_VERSIONS_MAX);
    }

    public SagaDefinition definitionOf(Saga saga) {
        return Objects.requireNonNull(
                definitions.get(saga.definitionVersion()),
                () -> "no definition of version " + saga.definitionVersion());
    }

    private Decision onReply(Saga saga, Transition transition, SagaReply reply) {
        var pending = saga.pending();
        if (pending == null || !pending.commandId().equals(reply.commandId())) {
            transition.log().addStale(reply);
            // After a crash, Kafka redelivers a reply whose commands may not have been sent.
            return reply.commandId().equals(saga.lastRepliedCommand())
                    ? transition.duplicate()
                    : transition.unchanged(Decision.Verdict.STALE);
        }
        switch (reply) {
            case StockReserved reserved -> {
                var agreed = saga.order().agreedPriceTerms();
                transition.reservation(reserved, agreed == null ? reserved.priceTerms() : agreed);
                transition.completed(reply);
            }
            case CouponRedeemed redeemed -> {
                transition.discount(discount(saga, redeemed.discount()), redeemed);
                transition.completed(reply);
            }
            case CouponChecked _, StockCommitted _ -> transition.completed(reply);
            case StockBackordered backorder -> transition.awaitStock(backorder);
            case StockRejected(_, _, var reason, var shortages) ->
                    transition.rejected(reply, reason, shortages, null);
            // The coupon was valid when the order was backordered. The order continues without it,
            // and the customer decides whether to pay the full price.
            case CouponRejected _ when saga.wasBackorderedOrWaitlisted() -> {
                transition.stepEnded(pending.step());
                transition.completed(reply);
            }
            case CouponRejected(_, _, var problem) ->
                    transition.rejected(
                            reply, CancelReason.PROMO_CODE_REJECTED, List.of(), problem);
            case StockCommitRejected _ ->
                    transition.rejected(reply, CancelReason.STOCK_LOST, List.of(), null);
            case StockReleased _, StockReturned _, CouponReturned _ ->
                    transition.compensated(reply);
            case HoldAdjusted _, StockSoldAtPos _ ->
                    throw new IllegalStateException(reply + " is not a reply to a saga step");
        }
        return transition.changed();
    }

    /// Cancels the order at any step, because its reserved units were sold in the store (point of
    /// sale). For a paid order the message is stale: a repair has already assigned other units.
    private static Decision onStockSoldAtPos(
            Saga saga, Transition transition, StockSoldAtPos reply) {
        if (saga.cancellation() != null || saga.state() == SagaState.ORDER_PAID) {
            transition.log().addStale(reply);
            return transition.duplicate();
        }
        transition.log().add(reply, null);
        transition.cancel(CancelReason.SOLD_AT_POS);
        return transition.changed();
    }

    /// Returns the whole discount of an order with a coupon, including its savings.
    private long discount(Saga saga, long couponDiscount) {
        long saving = Objects.requireNonNull(saga.reservation()).saving();
        return saving
                + PromoCodeTerms.withSmallRemainder(
                        couponDiscount,
                        saga.subtotal() - saving,
                        saga.deliveryCost(),
                        charges.chargeMin());
    }

    private static Decision onEvent(Saga saga, Transition transition, OrderEvent event) {
        if (isDuplicate(saga, event)) {
            return transition.duplicate();
        }
        transition.orderVersion(Math.max(event.version(), saga.orderVersion()));
        transition.log().add(event);
        switch (event) {
            case PaymentExtended extended -> {
                // The deadline is irrelevant in other states.
                if (saga.state() == SagaState.ORDER_COMPLETED) {
                    transition.awaitPayment(extended.paymentDueAt());
                }
            }
            case OrderClaimed claimed -> transition.customer(claimed.customerId());
            case PaymentAuthorized _ -> onPaymentAuthorized(saga, transition);
            case PaymentTimedOut _ -> onPaymentTimedOut(saga, transition);
            case OrderCancelRequested request -> onCancelRequested(saga, transition, request);
            case OrderPaid _,
                    AddressChanged _,
                    OrderShipped _,
                    ShipmentUndone _,
                    DeliveryUndone _,
                    PickupStoreRelocated _,
                    ReadinessUndone _,
                    OrderAddedToBox _,
                    WithdrawalRequested _,
                    WithdrawalEnded _,
                    OrderDelivered _,
                    OrderReady _,
                    OrderCollected _,
                    OrderRefunded _,
                    RefundFailed _,
                    PaymentDisputed _,
                    PaymentChargedBack _,
                    PaymentMethodChosen _,
                    OfflinePaymentRecorded _ -> {}
            case OrderAdjusted _,
                    PaymentPageOpened _,
                    PaymentRequestRevised _,
                    OrderUpdated _,
                    OrderEmailCorrected _ ->
                    throw new IllegalStateException(event + " does not change the saga");
            case OrderPlaced _ ->
                    throw new IllegalStateException(saga.orderId() + " was placed before");
        }
        return transition.changed();
    }

    /// Detects duplicate events (idempotent consumer). Comparing versions is not enough: an
    /// authorisation, a claim or the end of an order must be handled even if it arrives out of
    /// order, after a newer extension or refund. A resent authorisation also carries the current
    /// order version, so it may look new.
    private static boolean isDuplicate(Saga saga, OrderEvent event) {
        if (event instanceof OrderClaimed claimed) {
            return claimed.customerId().equals(saga.order().customerId());
        }
        boolean isOld = event.version() <= saga.orderVersion();
        var state = saga.state();
        if (event instanceof PaymentAuthorized
                && (state == SagaState.COMMIT_STOCK || state == SagaState.ORDER_PAID)) {
            return true;
        }
        if (event instanceof PaymentAuthorized || event instanceof PaymentTimedOut) {
            return isOld && state != SagaState.ORDER_COMPLETED;
        }
        return isOld && !(event instanceof OrderCancelRequested && saga.cancellation() == null);
    }

    private static void onPaymentAuthorized(Saga saga, Transition transition) {
        switch (saga.state()) {
            case ORDER_COMPLETED -> transition.continueAfter(saga.state());
            // order-service has not received the outcome yet.
            case ORDER_CANCELED -> transition.publishOutcome();
            // The outcome follows when everything is compensated.
            case ROLLBACK_COMMIT, ROLLBACK_COUPON, ROLLBACK_STOCK -> {}
            case ORDER_PENDING,
                    CHECK_COUPON,
                    CHECK_STOCK,
                    AWAIT_STOCK,
                    APPLY_COUPON,
                    COMMIT_STOCK,
                    ORDER_PAID ->
                    throw new IllegalStateException(
                            saga.orderId() + " cannot be paid in " + saga.state());
        }
    }

    private static void onPaymentTimedOut(Saga saga, Transition transition) {
        switch (saga.state()) {
            case ORDER_COMPLETED -> transition.cancel(CancelReason.PAYMENT_TIMEOUT);
            case ROLLBACK_COMMIT, ROLLBACK_COUPON, ROLLBACK_STOCK, ORDER_CANCELED -> {}
            case ORDER_PENDING,
                    CHECK_COUPON,
                    CHECK_STOCK,
                    AWAIT_STOCK,
                    APPLY_COUPON,
                    COMMIT_STOCK,
                    ORDER_PAID ->
                    throw new IllegalStateException(
                            saga.orderId() + " has no payment deadline in " + saga.state());
        }
    }

    private static void onCancelRequested(
            Saga saga, Transition transition, OrderCancelRequested request) {
        switch (saga.state()) {
            case ORDER_PENDING,
                    CHECK_COUPON,
                    CHECK_STOCK,
                    AWAIT_STOCK,
                    APPLY_COUPON,
                    ORDER_COMPLETED,
                    COMMIT_STOCK,
                    ORDER_PAID ->
                    transition.cancel(
                            Cancellation.of(
                                            request.reason(),
                                            request.note(),
                                            request.message(),
                                            transition.now())
                                    .withWrittenOff(request.writtenOff()));
            case ROLLBACK_COMMIT, ROLLBACK_COUPON, ROLLBACK_STOCK, ORDER_CANCELED -> {}
        }
    }

    private static Decision onTimeout(Saga saga, Transition transition, Instant now) {
        var dueAt = saga.dueAt();
        if (saga.paused() || dueAt == null || dueAt.isAfter(now)) {
            return transition.unchanged(Decision.Verdict.STALE);
        }
        if (saga.pending() == null) {
            transition.republishOutcome();

        } else {
            transition.resend();
        }
        return transition.changed();
    }

    private static Decision onOperatorRequest(
            Saga saga, Transition transition, OperatorRequest request) {
        boolean isAllowed =
                switch (request.action()) {
                    case RETRY -> saga.pending() != null && !saga.paused();
                    case CANCEL -> saga.state().isCancelable();
                    case PAUSE -> !saga.isEnded() && !saga.paused();
                    case RESUME -> saga.paused();
                };
        if (!isAllowed) {
            return transition.unchanged(Decision.Verdict.REJECTED);
        }
        transition.log().add(request);
        switch (request.action()) {
            case RETRY -> transition.resend();
            case CANCEL -> {
                transition.resume();
                transition.cancel(
                        Cancellation.of(
                                CancelReason.OPERATOR,
                                request.reason(),
                                request.message(),
                                transition.now()));
            }
            case PAUSE -> transition.pause();
            case RESUME -> {
                transition.resume();
                if (saga.pending() == null) {
                    transition.republishOutcome();
                } else {
                    transition.resend();
                }
            }
        }
        return transition.changed();
    }
}
