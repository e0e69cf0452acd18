package com.winemall.order.providers;

import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerUnavailableException;
import com.winemall.order.providers.client.ProviderGuard;
import com.winemall.order.shop.PaymentAvailability;
import com.winemall.settings.CurrentSettings;
import java.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Probes the provider after a failed request, until it responds again. A failure alone proves no
/// outage, because a visitor may have provoked it. The probe passes the circuit breaker, so it also
/// fails while that is open.
@Component
class ProviderAvailability implements PaymentAvailability {

    private static final Logger log = LoggerFactory.getLogger(ProviderAvailability.class);

    private final PaymentProvider provider;
    private final ProviderGuard guard;
    private final CurrentSettings settings;
    private final Clock clock;

    private volatile boolean isDown;

    ProviderAvailability(
            PaymentProvider provider, ProviderGuard guard, CurrentSettings settings, Clock clock) {
        this.provider = provider;
        this.guard = guard;
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public boolean check() {
        if (guard.takeFailure() || isDown) {
            isDown = settings.get().paymentMethods().offers(PaymentMethod.PROVIDER) && !responds();
        }
        return !isDown;
    }

    /// Every provider has a ledger, and reading it changes nothing.
    private boolean responds() {
        var now = clock.instant();
        try {
            provider.ledger(now.minusSeconds(1), now, null);
            return true;
        } catch (LedgerUnavailableException e) {
            if (!isDown) {
                log.atWarn()
                        .addKeyValue("reason", e.getMessage())
                        .log("payment provider unavailable; deadlines pause until it is back");
            }
            return false;
        }
    }
}
