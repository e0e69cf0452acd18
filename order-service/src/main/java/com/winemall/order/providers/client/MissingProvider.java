package com.winemall.order.providers.client;

import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentToken;
import com.winemall.settings.installation.Providers;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/// Stands in for the provider of a shop that has none, and takes no money.
///
/// If a provider's settings were removed, its payments may still be open. All requests about them
/// return [Unknown], so that they are retried until the provider is back.
@Component
@ConditionalOnProperty(name = Providers.PAYMENTS, havingValue = "NONE")
class MissingProvider implements PaymentProvider {

    private static final Logger log = LoggerFactory.getLogger(MissingProvider.class);
    private static final String REASON = "no payment provider is set up";

    MissingProvider() {
        log.info(
                "no payment provider is set up, so no order can be paid online; see docs/operations/payments.md");
    }

    @Override
    public boolean isConfigured() {
        return false;
    }

    @Override
    public BeginResponse begin(Charge charge, URI returnTo) {
        return new NotProcessed(REASON);
    }

    @Override
    public Authorization authorize(Charge charge, PaymentToken token) {
        return new NotProcessed(REASON);
    }

    @Override
    public Capture capture(Charge charge) {
        return new Unknown(REASON);
    }

    @Override
    public VoidResponse voidAuthorization(Charge charge) {
        return new Unknown(REASON);
    }

    @Override
    public RefundResponse refund(Charge charge, RefundRequest request) {
        return new Unknown(REASON);
    }

    @Override
    public IntentLookup find(Charge charge) {
        return new Unknown(REASON);
    }

    /// The ledger is empty, so the audit of a new shop holds.
    @Override
    public LedgerPage ledger(Instant from, Instant until, @Nullable String cursor) {
        return new LedgerPage(List.of(), Set.of(), null);
    }

    @Override
    public ProviderWebhook parseWebhook(Map<String, String> headers, byte[] body) {
        return new Unknown(REASON);
    }
}
