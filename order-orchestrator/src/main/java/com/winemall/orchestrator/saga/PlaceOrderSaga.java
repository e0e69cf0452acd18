package com.winemall.orchestrator.saga;

import static com.winemall.orchestrator.saga.Step.Kind.CHECK;
import static com.winemall.orchestrator.saga.Step.Kind.COMPENSATABLE;
import static com.winemall.orchestrator.saga.Step.Kind.PIVOT;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.coupon.CouponCommand.CheckCoupon;
import com.winemall.contracts.coupon.CouponCommand.DiscountableLine;
import com.winemall.contracts.coupon.CouponCommand.RedeemCoupon;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.outcome.OrderOutcome.OrderStockCommitted;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.product.StockCommand.CommitStock;
import com.winemall.contracts.product.StockCommand.ReleaseStock;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import com.winemall.orchestrator.saga.Saga.Cancellation;
import com.winemall.orchestrator.saga.Saga.Reservation;
import com.winemall.orchestrator.saga.Stage.Milestone;
import java.util.List;
import java.util.Objects;

/// Defines the orchestrated saga that places an order: its steps and their compensating
/// transactions. [Decider] executes the definition.
///
/// Each [Stage] is either a [Step], which sends a command and waits for the reply, or a
/// [Milestone], which publishes an outcome and waits for the order's next event. The coupon steps
/// redeem the promo code that the customer entered at checkout.
public final class PlaceOrderSaga {

    static final String CHECK_COUPON = "check-coupon";
    static final String CHECK_STOCK = "check-stock";
    static final String APPLY_COUPON = "apply-coupon";
    static final String COMMIT_STOCK = "commit-stock";

    private static final Participant PRODUCTS = new Participant("product-service", "stock");
    private static final Participant COUPONS = new Participant("coupon-service", "redemption");

    private PlaceOrderSaga() {}

    /// Returns every definition version that a stored saga may use. New sagas use the last one.
    public static List<SagaDefinition> definitions() {
        var canceled = new Milestone(SagaState.ORDER_CANCELED, PlaceOrderSaga::canceled);
        return List.of(new SagaDefinition("place-order", 1, stages(), canceled));
    }

    /// The coupon of an order that may be backordered is checked first, so that an invalid one
    /// fails fast instead of after days of waiting.
    private static boolean hasCouponAndAllowsBackorder(OrderPlaced order) {
        return order.promoCode() != null && order.whenOutOfStock() == WhenOutOfStock.BACKORDER;
    }

    /// Stock comes first because it can sell out. The coupon follows because its discount depends
    /// on the reserved prices. The customer pays after ORDER_COMPLETED. Committing the stock is the
    /// pivot transaction: the payment is captured only after it succeeds.
    private static List<Stage> stages() {
        return List.of(
                Step.named(CHECK_COUPON, CHECK, COUPONS)
                        .when(saga -> hasCouponAndAllowsBackorder(saga.order()))
                        .sends(PlaceOrderSaga::checkCoupon, SagaState.CHECK_COUPON)
                        .compensatedBy(PlaceOrderSaga::returnCoupon, SagaState.ROLLBACK_COUPON),
                Step.named(CHECK_STOCK, COMPENSATABLE, PRODUCTS)
                        .sends(PlaceOrderSaga::reserveStock, SagaState.CHECK_STOCK)
                        .compensatedBy(PlaceOrderSaga::releaseStock, SagaState.ROLLBACK_STOCK),
                Step.named(APPLY_COUPON, COMPENSATABLE, COUPONS)
                        .when(Saga::hasCoupon)
                        .sends(PlaceOrderSaga::redeemCoupon, SagaState.APPLY_COUPON)
                        .compensatedBy(PlaceOrderSaga::returnCoupon, SagaState.ROLLBACK_COUPON),
                new Milestone(SagaState.ORDER_COMPLETED, PlaceOrderSaga::completed),
                Step.named(COMMIT_STOCK, PIVOT, PRODUCTS)
                        .sends(PlaceOrderSaga::commitStock, SagaState.COMMIT_STOCK)
                        .compensatedBy(PlaceOrderSaga::returnStock, SagaState.ROLLBACK_COMMIT),
                new Milestone(SagaState.ORDER_PAID, PlaceOrderSaga::stockCommitted));
    }

    private static ReserveStock reserveStock(Saga saga, CommandId id) {
        var order = saga.order();
        return new ReserveStock(
                id,
                order.orderId(),
                order.customerId(),
                order.lines(),
                order.whenOutOfStock(),
                order.saleId(),
                order.waitUntil(),
                order.priceRequest());
    }

    private static ReleaseStock releaseStock(Saga saga, CommandId id) {
        return new ReleaseStock(id, saga.orderId(), saga.order().lines());
    }

    private static CheckCoupon checkCoupon(Saga saga, CommandId id) {
        return new CheckCoupon(
                id,
                saga.orderId(),
                saga.order().customerId(),
                saga.order().mailboxHash(),
                promoCodeOf(saga));
    }

    private static RedeemCoupon redeemCoupon(Saga saga, CommandId id) {
        return new RedeemCoupon(
                id,
                saga.orderId(),
                saga.order().customerId(),
                saga.order().mailboxHash(),
                promoCodeOf(saga),
                saga.subtotal(),
                discountableLines(saga));
    }

    private static List<DiscountableLine> discountableLines(Saga saga) {
        var reservation = Objects.requireNonNull(saga.reservation());
        return DiscountableLine.allOf(reservation.lines(), reservation.terms());
    }

    private static ReturnCoupon returnCoupon(Saga saga, CommandId id) {
        return new ReturnCoupon(id, saga.orderId(), promoCodeOf(saga));
    }

    private static CommitStock commitStock(Saga saga, CommandId id) {
        return new CommitStock(id, saga.orderId(), saga.order().lines());
    }

    private static ReturnStock returnStock(Saga saga, CommandId id) {
        var cancellation = Objects.requireNonNull(saga.cancellation());
        return new ReturnStock(id, saga.orderId(), saga.order().lines(), cancellation.writtenOff());
    }

    private static OrderOutcome completed(Saga saga) {
        Reservation reservation = Objects.requireNonNull(saga.reservation());
        var wonInBallot = saga.order().won();
        return new OrderCompleted(
                saga.orderId(),
                saga.version(),
                saga.order().customerId(),
                reservation.lines(),
                saga.order().promoCode(),
                saga.subtotal(),
                saga.discount(),
                saga.total(),
                saga.wasBackorderedOrWaitlisted(),
                Objects.requireNonNull(saga.paymentDueAt()),
                saga.promoCodeMinimum(),
                saga.order().saleId(),
                wonInBallot,
                reservation.priceTerms(),
                reservation.promoCodeEligibleProductIds(),
                saga.isUnattended() ? true : null);
    }

    private static OrderOutcome stockCommitted(Saga saga) {
        return new OrderStockCommitted(saga.orderId(), saga.version(), saga.order().customerId());
    }

    private static OrderOutcome canceled(Saga saga) {
        Cancellation cancellation = Objects.requireNonNull(saga.cancellation());
        return new OrderCanceled(
                saga.orderId(),
                saga.version(),
                saga.order().customerId(),
                cancellation.reason(),
                cancellation.shortages(),
                cancellation.promoCodeProblem(),
                cancellation.note(),
                cancellation.at(),
                cancellation.message(),
                saga.order().replacesEarlierOrder() ? true : null);
    }

    private static PromoCode promoCodeOf(Saga saga) {
        return Objects.requireNonNull(
                saga.order().promoCode(), "an order without a coupon has no such step");
    }
}
