package com.winemall.order.orders.web;

import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.RetryLaterException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// Turns the outcomes of the rules of fulfilment into HTTP responses.
public final class FulfilmentResponseMapper {

    private FulfilmentResponseMapper() {}

    /// Returns the order if the step succeeded.
    ///
    /// @param outcome the outcome; empty if the order was not found
    /// @throws ProblemException if the rules have rejected the step
    public static Order orderOrThrow(UUID id, Optional<Outcome> outcome) {
        return switch (outcome.orElseThrow(() -> OrderProblem.notFound(id))) {
            case Outcome.Done(var order) -> order;
            case Outcome.WrongStatus(var order) -> throw OrderProblem.wrongStatus(order);
            case Outcome.OnHold(var hold) ->
                    throw new ProblemException(
                            OrderProblem.ORDER_ON_HOLD,
                            switch (hold) {
                                case TEST_PAYMENT -> "It was paid with a test payment. Cancel it";
                                case DISPUTE ->
                                        "Its payment is disputed or was reversed. Wait for the bank's decision, or check the reversal";
                                case CHARGEBACK -> "The payment was charged back. Cancel it";
                                case REVIEW ->
                                        "It resembles another order of its release. Clear or cancel it first";
                                case BLOCKED_MAILBOX ->
                                        "Its email address is that of a blocked customer. Clear or cancel it first";
                                case WITHDRAWAL ->
                                        "Its customer has withdrawn. Refund the bottles, decline the return, or release the hold";
                                case REDIRECTED ->
                                        "The account that claimed it from a guest may not be its buyer. Clear or cancel it first";
                                case POSTPONED ->
                                        "It must not ship before a later day. Wait for that day, or remove the date";
                                case UNPAID ->
                                        "Money is missing. Record it first, or cancel the order";
                                case SHORT ->
                                        "Its bottles were sold at the POS. Receive new ones, or cancel them in this or another paid order";
                                case IN_DOUBT ->
                                        "The audit has found an inconsistency in its records. An administrator has to repair or acknowledge the finding first";
                            },
                            Map.of("hold", hold));
            case Outcome.ImpossibleDay _ ->
                    throw ProblemException.invalid(
                            "deliveredOn", "must be between the day of the order and today");
            case Outcome.ShippingStopped _ ->
                    throw new ProblemException(
                            OrderProblem.SHIPPING_STOPPED,
                            "A database may have lost changes. Keep the order in the shop, and try again when the audit has run");
            case Outcome.BelowMinimumCharge _ -> throw NewFulfilment.belowMinimumCharge();
            case Outcome.NotForPickup(var order) ->
                    throw new ProblemException(
                            OrderProblem.FULFILMENT_NOT_POSSIBLE,
                            order.fulfilment() == null
                                    ? "Orders cannot be collected here: ship it"
                                    : "The customer wants this order delivered");
            case Outcome.NotForDelivery(var order) ->
                    throw new ProblemException(
                            OrderProblem.FULFILMENT_NOT_POSSIBLE,
                            order.fulfilment() == null
                                    ? "This shop does not deliver: the customer collects the order"
                                    : "The customer collects this order in a store");
            case Outcome.NoAddress _ ->
                    throw new ProblemException(
                            OrderProblem.FULFILMENT_MISSING,
                            "Its customer has not chosen delivery");
            case Outcome.AddressNotChecked _ ->
                    throw new ProblemException(
                            OrderProblem.ADDRESS_CHANGED,
                            "Compare the label with the address, and mark the order as packed first");
            case Outcome.BoxClosed _ ->
                    throw new ProblemException(
                            OrderProblem.BOX_CLOSED,
                            "Choose a paid order that was priced for delivery to its zone, that is not packed, not on hold, not itself added to another, and whose box is not full");
            case Outcome.BoxIsShared _ ->
                    throw new ProblemException(
                            OrderProblem.FULFILMENT_NOT_POSSIBLE,
                            "The order shares its box with other orders, so it must be delivered");
            case Outcome.BoxNotPacked _ ->
                    throw new ProblemException(
                            OrderProblem.BOX_NOT_PACKED,
                            "Several orders share this box. Wait for any payment in progress, compare the box with all of them, and mark it as packed first");
            case Outcome.CountryNotServed _ -> throw NewFulfilment.countryNotServed();
            case Outcome.DeliveryNotOffered _ ->
                    throw NewFulfilment.notOffered(Fulfilment.Type.DELIVERY);
            case Outcome.ZoneIsFixed _ ->
                    throw new ProblemException(
                            OrderProblem.DELIVERY_ZONE_FIXED,
                            "Choose the fulfilment again when the order can be paid. If it is paid, ask the shop");
            case Outcome.CountryIsFixed _ ->
                    throw new ProblemException(
                            OrderProblem.COUNTRY_FIXED,
                            "The order is paid. Ask the shop to send it to another country, or to a place with another VAT");
            case Outcome.ContentsNotChecked _ ->
                    throw new ProblemException(
                            OrderProblem.CONTENTS_CHANGED,
                            "Compare the box with the order, and mark the order as packed first");
            case Outcome.ReplacementNotPaidFor _ ->
                    throw new ProblemException(
                            OrderProblem.REPLACEMENT_NOT_PAID_FOR,
                            "The bottles that it replaces were refunded, or their payment is disputed. Cancel it");
            case Outcome.Packed _ ->
                    throw new ProblemException(
                            OrderProblem.ORDER_PACKED,
                            "Its address can be changed only after staff have unpacked it");
            case Outcome.Refunded _ ->
                    throw new ProblemException(
                            OrderProblem.FULFILMENT_NOT_POSSIBLE,
                            "The order was refunded, so its shipment can no longer be changed");
            case Outcome.NoOfflinePayment _ ->
                    throw new ProblemException(
                            OrderProblem.NO_OFFLINE_PAYMENT,
                            "Choose the payment method first: PUT /api/orders/{id}/payment-method");
            case Outcome.AmountDiffers(var order, long expected) ->
                    throw new ProblemException(
                            OrderProblem.AMOUNT_DIFFERS,
                            "The open amount is " + expected + ". Nothing was recorded",
                            Map.of("expected", expected, "orderStatus", order.status()));
            case Outcome.TooManyEntries _ ->
                    throw new ProblemException(
                            OrderProblem.TOO_MANY_ENTRIES,
                            "No further money can be recorded for it");
            case Outcome.UnknownEntry _ ->
                    throw new ProblemException(
                            OrderProblem.MONEY_ENTRY_NOT_FOUND,
                            "The order has no entry with this id");
            case Outcome.UnknownStore _ -> throw NewFulfilment.unknownStore("storeId");
            case Outcome.WrongCode _ ->
                    throw new ProblemException(
                            OrderProblem.WRONG_CODE,
                            "Compare it with the code on the customer's order page or in the email");
            case Outcome.TooManyWrongCodes(var remaining) ->
                    throw new RetryLaterException(CommonProblem.TOO_MANY_REQUESTS, remaining);
        };
    }
}
