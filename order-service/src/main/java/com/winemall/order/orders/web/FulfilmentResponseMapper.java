package com.winemall.order.orders.web;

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
            case Outcome.Refused(var refusal) -> throw RefusalMapper.exceptionOf(refusal);
            case Outcome.ImpossibleDay _ ->
                    throw ProblemException.invalid(
                            "deliveredOn", "must be between the day of the order and today");
            case Outcome.BelowMinimumCharge _ -> throw NewFulfilment.belowMinimumCharge();
            case Outcome.UnknownBox _ ->
                    throw new ProblemException(
                            OrderProblem.BOX_CLOSED, "Choose one of your paid orders");
            case Outcome.CountryNotServed _ -> throw NewFulfilment.countryNotServed();
            case Outcome.ZoneIsFixed _ ->
                    throw new ProblemException(
                            OrderProblem.DELIVERY_ZONE_FIXED,
                            "Choose the fulfilment again when the order can be paid. If it is paid, ask the shop");
            case Outcome.CountryIsFixed _ ->
                    throw new ProblemException(
                            OrderProblem.COUNTRY_FIXED,
                            "The order is paid. Ask the shop to send it to another country, or to a place with another VAT");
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
