package com.winemall.order.orders.core;

import com.winemall.settings.InvalidSetting;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param answerTimeout how long a payment request waits for the capture before it is answered 202,
///   and a request for more time for product-service
/// @param retryMin delay after the provider's first failure; doubled after each further one
/// @param retryMax longest delay, and thus how long after its recovery a payment is settled
/// @param chargeMin the smallest amount that the provider can charge, in minor units
/// @param refundRetryDelay after the provider has refused a refund; six times as long after the
///   next refusal
@ConfigurationProperties("winemall.payments")
public record PaymentSettings(
        @DefaultValue("5s") Duration answerTimeout,
        @DefaultValue("500ms") Duration retryMin,
        @DefaultValue("5s") Duration retryMax,
        @DefaultValue("100") long chargeMin,
        @DefaultValue("10m") Duration refundRetryDelay) {

    private static final int DOUBLINGS_MAX = 20;

    /// A coupon for all wines leaves only the delivery cost to pay.
    ///
    /// @throws InvalidSetting if it is too little to be charged
    void requireChargeable(long deliveryCost) {
        if (deliveryCost > 0 && deliveryCost < chargeMin) {
            throw new InvalidSetting(
                    "winemall.fulfilment.delivery-cost",
                    "is less than can be charged",
                    "Set at least winemall.payments.charge-min, or 0");
        }
    }

    public Duration retryDelay(int failures) {
        var delay = retryMin.multipliedBy(1L << Math.min(failures, DOUBLINGS_MAX));
        return delay.compareTo(retryMax) < 0 ? delay : retryMax;
    }
}
