package com.winemall.order.orders.core.payments;

import com.winemall.settings.installation.InvalidSettingException;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param chargeMin the smallest amount that the provider can charge, in minor units
/// @param refundRetryDelay the retry delay after a rejected refund; multiplied by six after the
///   next rejection
@ConfigurationProperties("winemall.payments")
public record PaymentSettings(
        @DefaultValue("100") long chargeMin, @DefaultValue("10m") Duration refundRetryDelay) {

    /// The initial retry delay, doubled after each failure (exponential backoff).
    public static final Duration RETRY_MIN = Duration.ofMillis(500);

    /// The backoff cap, which bounds how long a payment waits after the provider recovers.
    private static final Duration RETRY_MAX = Duration.ofSeconds(5);

    private static final int DOUBLINGS_MAX = 20;

    /// Checks that the provider can charge the delivery cost alone. It is all that is left to pay
    /// if a coupon covers the whole price of the wines.
    ///
    /// @throws InvalidSettingException if it is below the minimum charge
    public void requireChargeable(long deliveryCost) {
        if (!canCharge(deliveryCost)) {
            throw new InvalidSettingException(
                    "winemall.fulfilment.delivery-cost",
                    "is less than can be charged",
                    "Set at least winemall.payments.charge-min, or 0");
        }
    }

    /// Returns whether the amount, in minor units, is zero or meets the provider's minimum charge.
    public boolean canCharge(long amount) {
        return amount == 0 || amount >= chargeMin;
    }

    public static Duration retryDelay(int failures) {
        var delay = RETRY_MIN.multipliedBy(1L << Math.min(failures, DOUBLINGS_MAX));
        return delay.compareTo(RETRY_MAX) < 0 ? delay : RETRY_MAX;
    }
}
