package com.winemall.order.orders.core.actions;

import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.order.OrderStatus;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The decision that an order does not allow an action.
///
/// @param hold the hold of the order or of its box; null unless the obstacle is `ORDER_ON_HOLD`
public record Refusal(
        OrderAction action, Obstacle obstacle, OrderStatus status, @Nullable FulfilmentHold hold) {

    /// Says what is wrong, and what to do about it.
    public String detail() {
        return switch (obstacle) {
            case WRONG_STATUS -> "The order is " + status;
            case ORDER_ON_HOLD -> detailOf(Objects.requireNonNull(hold));
            case PAYMENT_WINDOW_CLOSED -> "The payment deadline has passed";
            case DEADLINE_FIXED -> "The order has no deadline that can be extended";
            case OTHERS_WAITING -> "Other customers are waiting for this wine. Pay by the deadline";
            case EXTENSION_LIMIT_REACHED ->
                    "The deadline was extended ten times. Pay by the deadline";
            case NO_OFFLINE_PAYMENT ->
                    "Choose the payment method first: PUT /api/orders/{id}/payment-method";
            case NO_SURPLUS -> "The order has no money to repay. Nothing was recorded";
            case LAPSED_TOO_LONG_AGO -> "The order lapsed more than 30 days ago";
            case STOCK_NOT_RELEASED ->
                    "Its bottles and its coupon are not released yet. Try again in a moment";
            case ALREADY_REINSTATED -> "The order was reinstated before";
            case NOT_FOR_DELIVERY -> "The customer collects this order in a store";
            case NOT_FOR_PICKUP -> "This order is to be delivered";
            case METHOD_NOT_OFFERED -> "The shop does not offer this type of fulfilment";
            case FULFILMENT_MISSING -> "Its customer has not chosen delivery";
            case COUNTRY_NOT_SERVED -> "The shop no longer delivers to the order's address";
            case BELOW_MINIMUM_CHARGE ->
                    "Without the delivery cost, the amount is too small to charge";
            case BOX_SHARED ->
                    "The order shares its box with other orders, so it must be delivered";
            case BOX_FULL -> "The box already has ten orders";
            case ADDED_TO_BOX ->
                    "The order was itself added to a box. Choose the first order of that box";
            case HAS_ADDED_ORDERS ->
                    "Other orders travel with this one. Cancel those first, or ask the shop";
            case DELIVERY_NOT_PRICED ->
                    "Its delivery was waived, or was priced for another zone. Place a separate order";
            case IN_CELLAR ->
                    "The order is being packed. Withdraw from it, or ask the shop to take it back from the cellar";
            case ORDER_PACKED -> "Its address can be changed only after staff have unpacked it";
            case BOX_NOT_PACKED ->
                    "Several orders share this box. Wait for any payment in progress, compare the box with all of them, and mark it as packed first";
            case ADDRESS_CHANGED ->
                    "Compare the label with the address, and mark the order as packed first";
            case CONTENTS_CHANGED ->
                    "Compare the box with the order, and mark the order as packed first";
            case SHIPPING_STOPPED ->
                    "A database may have lost changes. Keep the order in the shop, and try again when the audit has run";
            case REPLACEMENT_NOT_PAID_FOR ->
                    "The bottles that it replaces were refunded, or their payment is disputed. Cancel it";
            case LAST_UNIT -> "The order has only one unit. Cancel the whole order";
            case IS_REPLACEMENT -> "This order is a replacement. Use the order that it replaces";
            case REFUNDED -> "The order was refunded";
            case PAYMENT_DISPUTED -> "The payment is disputed. Wait for the bank's decision";
            case WITHDRAWAL_PERIOD_OVER -> "The withdrawal period has ended";
            case NOTHING_TO_RETURN ->
                    "All bottles of the order are refunded, or are being returned";
        };
    }

    private static String detailOf(FulfilmentHold hold) {
        return switch (hold) {
            case TEST_PAYMENT -> "It was paid with a test payment. Cancel it";
            case DISPUTE ->
                    "Its payment is disputed or was reversed. Wait for the bank's decision, or check the reversal";
            case CHARGEBACK -> "The payment was charged back. Cancel it";
            case REVIEW -> "It resembles another order of its release. Clear or cancel it first";
            case BLOCKED_MAILBOX ->
                    "Its email address is that of a blocked customer. Clear or cancel it first";
            case IN_DOUBT ->
                    "The audit has found an inconsistency in its records. An administrator has to repair or acknowledge the finding first";
            case SHORT ->
                    "Its bottles were sold at the POS. Receive new ones, or cancel them in this or another paid order";
            case WITHDRAWAL ->
                    "Its customer has withdrawn. Refund the bottles, decline the return, or release the hold";
            case REDIRECTED ->
                    "The account that claimed it from a guest may not be its buyer. Clear or cancel it first";
            case UNPAID -> "Money is missing. Record it first, or cancel the order";
            case POSTPONED ->
                    "It must not ship before a later day. Wait for that day, or remove the date";
        };
    }
}
