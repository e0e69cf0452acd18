package com.winemall.order.orders.web;

import com.winemall.order.orders.PlaceOrder;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.PayOrder;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.IdempotencyService;
import java.util.Map;
import java.util.UUID;

public interface OrderProblem {

    Problem ORDER_NOT_FOUND = new Problem("ORDER_NOT_FOUND", 404, "Order not found");
    Problem CUSTOMER_NOT_FOUND = new Problem("CUSTOMER_NOT_FOUND", 404, "Customer not found");
    Problem CUSTOMER_NOT_CONFIRMED =
            new Problem(
                    "CUSTOMER_NOT_CONFIRMED", 409, "The customer's email address is not confirmed");
    Problem OWN_ORDER =
            new Problem("OWN_ORDER", 403, "Only administrators may handle their own orders");
    Problem CONFLICT_OF_INTEREST =
            new Problem(
                    "CONFLICT_OF_INTEREST",
                    403,
                    "Staff cannot both enter a sale and decide about it");
    Problem NOT_CANCELLABLE = new Problem("NOT_CANCELLABLE", 409, "The order cannot be cancelled");
    Problem NOT_WITHDRAWABLE = new Problem("NOT_WITHDRAWABLE", 409, "The wine cannot be returned");
    Problem NOT_REFUNDABLE = new Problem("NOT_REFUNDABLE", 409, "The order cannot be refunded");
    Problem NOT_REPLACEABLE = new Problem("NOT_REPLACEABLE", 409, "The bottles cannot be replaced");
    Problem NOT_REINSTATABLE =
            new Problem("NOT_REINSTATABLE", 409, "The order cannot be reinstated");
    Problem PAYMENT_DECLINED = new Problem("PAYMENT_DECLINED", 402, "The payment was declined");
    Problem PAYMENT_ACTION_REQUIRED =
            new Problem("PAYMENT_ACTION_REQUIRED", 402, "The payment needs one more step");
    Problem NOT_PAYABLE = new Problem("NOT_PAYABLE", 409, "The order cannot be paid");
    Problem TOTAL_INCREASED =
            new Problem("TOTAL_INCREASED", 409, "The order costs more than was shown");
    Problem PAYMENT_WINDOW_CLOSED =
            new Problem("PAYMENT_WINDOW_CLOSED", 410, "The payment deadline has passed");
    Problem PAYMENT_UNAVAILABLE =
            new Problem("PAYMENT_UNAVAILABLE", 503, "Payments are unavailable");
    Problem PAYMENT_METHOD_NOT_OFFERED =
            new Problem(
                    "PAYMENT_METHOD_NOT_OFFERED",
                    409,
                    "The payment method is not available for this order");
    Problem PAYMENTS_NOT_SET_UP =
            new Problem("PAYMENTS_NOT_SET_UP", 409, "The shop takes no payments yet");
    Problem BAD_SIGNATURE = new Problem("BAD_SIGNATURE", 401, "The signature is invalid");
    Problem BACKORDER_LIMIT_REACHED =
            new Problem("BACKORDER_LIMIT_REACHED", 409, "Too many bottles are backordered");
    Problem WINE_REQUIRED = new Problem("WINE_REQUIRED", 409, "An order needs at least one wine");
    Problem FULFILMENT_NOT_POSSIBLE =
            new Problem(
                    "FULFILMENT_NOT_POSSIBLE",
                    409,
                    "This type of fulfilment is not available for the order");
    Problem FULFILMENT_MISSING =
            new Problem("FULFILMENT_MISSING", 409, "The order has no address yet");
    Problem ORDER_ON_HOLD = new Problem("ORDER_ON_HOLD", 409, "The order is on hold");
    Problem SHIPPING_STOPPED = new Problem("SHIPPING_STOPPED", 409, "Shipping is suspended");
    Problem ORDER_PACKED = new Problem("ORDER_PACKED", 409, "The order is already packed");
    Problem ADDRESS_CHANGED = new Problem("ADDRESS_CHANGED", 409, "The address was changed");
    Problem BOX_CLOSED = new Problem("BOX_CLOSED", 409, "Nothing can be added to that order");
    Problem BOX_NOT_PACKED = new Problem("BOX_NOT_PACKED", 409, "The box is not packed");
    Problem COUNTRY_NOT_SERVED =
            new Problem("COUNTRY_NOT_SERVED", 409, "The shop does not deliver to this destination");
    Problem DELIVERY_ZONE_FIXED =
            new Problem("DELIVERY_ZONE_FIXED", 409, "Delivery to this address has another price");
    Problem COUNTRY_FIXED =
            new Problem("COUNTRY_FIXED", 409, "Only staff can change the country or the VAT");
    Problem TRACKING_NUMBER_IN_USE =
            new Problem(
                    "TRACKING_NUMBER_IN_USE", 409, "The tracking number belongs to another parcel");
    Problem CONTENTS_CHANGED =
            new Problem("CONTENTS_CHANGED", 409, "Bottles were taken out of the order");
    Problem REPLACEMENT_NOT_PAID_FOR =
            new Problem("REPLACEMENT_NOT_PAID_FOR", 409, "The replacement must not be shipped");
    Problem NO_OFFLINE_PAYMENT =
            new Problem(
                    "NO_OFFLINE_PAYMENT", 409, "The order is not paid at pick-up or by transfer");
    Problem AMOUNT_DIFFERS = new Problem("AMOUNT_DIFFERS", 409, "Another amount was expected");
    Problem TOO_MANY_ENTRIES =
            new Problem("TOO_MANY_ENTRIES", 409, "The order has too many payment entries");
    Problem MONEY_ENTRY_NOT_FOUND = new Problem("MONEY_ENTRY_NOT_FOUND", 404, "Entry not found");
    Problem STOCK_LOST = new Problem("STOCK_LOST", 409, "The order has lost its bottles");
    Problem WRONG_CODE = new Problem("WRONG_CODE", 422, "The code is wrong");
    Problem WRONG_STATUS =
            new Problem("WRONG_STATUS", 409, "The order's status does not allow this");
    Problem UNPAID_LIMIT_REACHED =
            new Problem("UNPAID_LIMIT_REACHED", 409, "Too many bottles are unpaid");
    Problem NETWORK_LIMIT_REACHED =
            new Problem(
                    "NETWORK_LIMIT_REACHED", 409, "Too many unpaid orders come from this network");
    Problem ORDERING_PAUSED = new Problem("ORDERING_PAUSED", 409, "Orders are paused");
    Problem OTHERS_WAITING =
            new Problem("OTHERS_WAITING", 409, "Other customers are waiting for this wine");
    Problem EXTENSION_LIMIT_REACHED =
            new Problem("EXTENSION_LIMIT_REACHED", 409, "The deadline cannot be extended again");

    static ProblemException notFound(UUID id) {
        return new ProblemException(ORDER_NOT_FOUND, "There is no order " + id);
    }

    static ProblemException of(PlaceOrder.Outcome.Rejection rejection) {
        return switch (rejection) {
            case PlaceOrder.Outcome.TooManyBackordered(int backordered, int max) ->
                    new ProblemException(
                            BACKORDER_LIMIT_REACHED,
                            "A customer can backorder %d bottles or cases of a wine, and you have backordered %d"
                                    .formatted(max, backordered),
                            Map.of("max", max, "backordered", backordered));
            case PlaceOrder.Outcome.OnHoliday(var holiday) -> holiday.rejection();
            case PlaceOrder.Outcome.NetworkLimitReached _ ->
                    new ProblemException(
                            NETWORK_LIMIT_REACHED,
                            "Confirm your email address to order now, or try again later");
            case PlaceOrder.Outcome.InProgress _ -> IdempotencyService.inProgress();
            case PlaceOrder.Outcome.TooManyUnpaid(var bottles, var limit, var scarce) ->
                    new ProblemException(
                            UNPAID_LIMIT_REACHED,
                            "Scarce wine is limited to %d unpaid bottles, and your other orders have %d. Order less of it, or ask the shop for a higher limit"
                                    .formatted(limit.count(), bottles.count()),
                            Map.of(
                                    "unpaid",
                                    bottles.count(),
                                    "limit",
                                    limit.count(),
                                    "scarceProductIds",
                                    scarce.stream().sorted().toList()));
            case PlaceOrder.Outcome.Paused(var until) ->
                    new ProblemException(
                            ORDERING_PAUSED,
                            "Too many of your orders were not paid. You can order again at "
                                    + until,
                            Map.of("until", until));
        };
    }

    static ProblemException of(PayOrder.Outcome.Rejection rejection) {
        var order = rejection.order();
        return switch (rejection) {
            case PayOrder.Outcome.Unavailable _ ->
                    rejected(
                            PAYMENT_UNAVAILABLE,
                            "The payment provider did not respond. Try again in a moment; an order is never charged twice",
                            order);
            case PayOrder.Outcome.DeadlinePassed _ ->
                    rejected(
                            PAYMENT_WINDOW_CLOSED,
                            "The order could be paid until " + order.deadline().paymentDueAt(),
                            order);
            case PayOrder.Outcome.AddressMissing _ ->
                    rejected(
                            FULFILMENT_MISSING,
                            "Set the delivery address first: PUT /api/orders/{id}/fulfilment",
                            order);
            case PayOrder.Outcome.TotalIncreased _ ->
                    rejected(TOTAL_INCREASED, "The total is now " + order.total(), order);
            case PayOrder.Outcome.PickupRequired _ ->
                    rejected(
                            FULFILMENT_NOT_POSSIBLE,
                            "An order that is paid at pick-up has to be collected in a store",
                            order);
            case PayOrder.Outcome.MethodIsFixed _ ->
                    rejected(
                            PAYMENT_METHOD_NOT_OFFERED,
                            "The payment method was changed too often",
                            order);
            case PayOrder.Outcome.BelowMinimumCharge _ -> NewFulfilment.belowMinimumCharge();
            case PayOrder.Outcome.NotPayable _ -> {
                var cause =
                        order.progress().reason() == null
                                ? ""
                                : ", because of " + order.progress().reason();
                yield rejected(NOT_PAYABLE, "The order is " + order.status() + cause, order);
            }
        };
    }

    static ProblemException rejected(Problem problem, String detail, Order order) {
        return new ProblemException(problem, detail, Map.of("orderStatus", order.status()));
    }
}
