package com.winemall.order.providers;

import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerUnavailableException;
import com.winemall.settings.installation.ProviderStatus;
import com.winemall.settings.installation.ProviderStatus.State;
import com.winemall.settings.installation.Providers;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.time.Duration;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// The test of payments in the checklist that opens the shop. It reads the last minute of the
/// provider's ledger, because every provider has one and reading it changes nothing.
@Tag(name = "Opening")
@RestController
class ProviderProbeController {

    private static final Duration PERIOD = Duration.ofMinutes(1);

    private final PaymentProvider provider;
    private final WebhookReceiptRepository webhooks;
    private final String name;
    private final Clock clock;

    ProviderProbeController(
            PaymentProvider provider,
            WebhookReceiptRepository webhooks,
            Environment environment,
            Clock clock) {
        this.provider = provider;
        this.webhooks = webhooks;
        this.name = Providers.of(environment).payments().name();
        this.clock = clock;
    }

    @Operation(
            summary = "Test the payment provider connection",
            description =
                    """
                    Checks whether the provider accepts the shop's API key. `state` is `WORKS`,
                    `NOT_SET_UP`, `KEY_REJECTED` or `NO_RESPONSE`.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping("/api/opening/payments")
    ProviderStatus testProvider() {
        if (!provider.isConfigured()) {
            return new ProviderStatus(name, State.NOT_SET_UP, null);
        }
        var now = clock.instant();
        try {
            provider.ledger(now.minus(PERIOD), now, null);
            return new ProviderStatus(name, State.WORKS, null, webhooks.hasReceipt());
        } catch (LedgerUnavailableException e) {
            return new ProviderStatus(
                    name,
                    e.isKeyRejected() ? State.KEY_REJECTED : State.NO_RESPONSE,
                    e.getMessage());
        }
    }
}
