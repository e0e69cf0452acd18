package com.winemall.order.orders.web;

import com.winemall.order.orders.core.actions.OrderAction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// What the caller can do with an order now. The paths are relative to `/api/orders/{id}`.
///
/// An action is absent if the caller's role can never take it. Lists and pushed frames also leave
/// out the actions that do not apply to the order's status, fulfilment method or payment method,
/// and those that would change nothing.
///
/// @param pay `POST /payment-sessions`, and the customer's other ways to pay
/// @param choosePaymentMethod `PUT /payment-method` for a customer who calls
/// @param extendPayment `POST /payment-extensions`
/// @param extendDeadline `PUT /deadline`
/// @param recordMoney `POST /money-entries` with `RECEIVED`
/// @param recordRepayment `POST /money-entries` with `REPAID`
/// @param reinstate `POST /reinstatement`
/// @param chooseFulfilment `PUT /fulfilment`
/// @param changeAddress `PUT /address`
/// @param switchToPickup `PUT /delivery-method` with `PICKUP`
/// @param switchToDelivery `PUT /delivery-method` with `DELIVERY`
/// @param joinBox `PUT /box`
/// @param addWines `POST /additions`; for the customer, `PUT /box` of another order
/// @param postpone `PUT` and `DELETE /postponement`
/// @param releaseHold `POST /clearance`
/// @param sendToCellar `POST /cellar-claim`
/// @param pack `POST /packing`, which also confirms changed contents
/// @param unpack `DELETE /packing`
/// @param ship `POST /shipment`, which also corrects a shipment
/// @param undoShipment `DELETE /shipment`
/// @param deliver `POST /delivery`
/// @param undoDelivery `DELETE /delivery`
/// @param makeReady `POST /readiness`
/// @param undoReadiness `DELETE /readiness`
/// @param handOver `POST /collection`, with any missing money
/// @param cancel `POST /cancellation`
/// @param cancelItems `POST /cancellation` with some of the units
/// @param withdraw `POST /withdrawals`
/// @param refund `POST /refunds`
/// @param replace `POST /replacements`
public record OrderActions(
        @Nullable ActionView pay,
        @Nullable ActionView choosePaymentMethod,
        @Nullable ActionView extendPayment,
        @Nullable ActionView extendDeadline,
        @Nullable ActionView recordMoney,
        @Nullable ActionView recordRepayment,
        @Nullable ActionView reinstate,
        @Nullable ActionView chooseFulfilment,
        @Nullable ActionView changeAddress,
        @Nullable ActionView switchToPickup,
        @Nullable ActionView switchToDelivery,
        @Nullable ActionView joinBox,
        @Nullable ActionView addWines,
        @Nullable ActionView postpone,
        @Nullable ActionView releaseHold,
        @Nullable ActionView sendToCellar,
        @Nullable ActionView pack,
        @Nullable ActionView unpack,
        @Nullable ActionView ship,
        @Nullable ActionView undoShipment,
        @Nullable ActionView deliver,
        @Nullable ActionView undoDelivery,
        @Nullable ActionView makeReady,
        @Nullable ActionView undoReadiness,
        @Nullable ActionView handOver,
        @Nullable ActionView cancel,
        @Nullable ActionView cancelItems,
        @Nullable ActionView withdraw,
        @Nullable ActionView refund,
        @Nullable ActionView replace) {

    static final OrderActions NONE = of(_ -> null);

    static OrderActions of(Function<OrderAction, @Nullable ActionView> decision) {
        return new OrderActions(
                decision.apply(OrderAction.PAY),
                decision.apply(OrderAction.CHOOSE_PAYMENT_METHOD),
                decision.apply(OrderAction.EXTEND_PAYMENT),
                decision.apply(OrderAction.EXTEND_DEADLINE),
                decision.apply(OrderAction.RECORD_MONEY),
                decision.apply(OrderAction.RECORD_REPAYMENT),
                decision.apply(OrderAction.REINSTATE),
                decision.apply(OrderAction.CHOOSE_FULFILMENT),
                decision.apply(OrderAction.CHANGE_ADDRESS),
                decision.apply(OrderAction.SWITCH_TO_PICKUP),
                decision.apply(OrderAction.SWITCH_TO_DELIVERY),
                decision.apply(OrderAction.JOIN_BOX),
                decision.apply(OrderAction.ADD_WINES),
                decision.apply(OrderAction.POSTPONE),
                decision.apply(OrderAction.RELEASE_HOLD),
                decision.apply(OrderAction.SEND_TO_CELLAR),
                decision.apply(OrderAction.PACK),
                decision.apply(OrderAction.UNPACK),
                decision.apply(OrderAction.SHIP),
                decision.apply(OrderAction.UNDO_SHIPMENT),
                decision.apply(OrderAction.DELIVER),
                decision.apply(OrderAction.UNDO_DELIVERY),
                decision.apply(OrderAction.MAKE_READY),
                decision.apply(OrderAction.UNDO_READINESS),
                decision.apply(OrderAction.HAND_OVER),
                decision.apply(OrderAction.CANCEL),
                decision.apply(OrderAction.CANCEL_ITEMS),
                decision.apply(OrderAction.WITHDRAW),
                decision.apply(OrderAction.REFUND),
                decision.apply(OrderAction.REPLACE));
    }
}
