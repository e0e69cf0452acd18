package com.winemall.simulators.payments;

import com.winemall.simulators.payments.CheckoutSession.State;
import com.winemall.simulators.web.FaultInjector;
import com.winemall.simulators.web.Problems;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.util.Locale;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// The payment page: the shop sends a customer's browser there, and it comes back with a key.
@RestController
class CheckoutController {

    /// Forms may be sent, because their response leads back to the shop.
    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; frame-ancestors"
                    + " 'none'";

    private final CheckoutSessionRepository sessions;
    private final CheckoutSettings settings;
    private final PaymentWebhookSender webhooks;
    private final FaultInjector faultInjector;
    private final PaymentIntentRepository payments;

    CheckoutController(
            CheckoutSessionRepository sessions,
            CheckoutSettings settings,
            PaymentWebhookSender webhooks,
            FaultInjector faultInjector,
            PaymentIntentRepository payments) {
        this.sessions = sessions;
        this.settings = settings;
        this.webhooks = webhooks;
        this.faultInjector = faultInjector;
        this.payments = payments;
    }

    @PostMapping("/payment-sessions")
    @ResponseStatus(HttpStatus.CREATED)
    SessionCreated create(@RequestBody CheckoutSession.Request requested) {
        faultInjector.apply();
        return new SessionCreated(
                settings.pagesAt().resolve("/pay/" + sessions.open(requested).key()));
    }

    @GetMapping(path = "/pay/{key}", produces = MediaType.TEXT_HTML_VALUE + ";charset=UTF-8")
    String page(@PathVariable String key, Locale locale, HttpServletResponse response) {
        response.setHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY);
        return CheckoutPage.of(sessions.find(key).orElseThrow(CheckoutController::unknown), locale);
    }

    @PostMapping("/pay/{key}/approval")
    ResponseEntity<Void> approve(@PathVariable String key) {
        var session = decide(key, State.APPROVED);
        if (session.state() == State.APPROVED) {
            webhooks.approved(session);
        }
        return backToShop(session);
    }

    /// Stays on the provider's page, so that the customer can also leave without returning.
    @PostMapping("/pay/{key}/immediate-payment")
    ResponseEntity<Void> payImmediately(@PathVariable String key) {
        var session = payments.chargeImmediately(key).orElseThrow(CheckoutController::unknown);
        if (session.state() == State.CHARGED) {
            webhooks.approved(session);
        }
        return ResponseEntity.status(HttpStatus.SEE_OTHER)
                .location(settings.pagesAt().resolve("/pay/" + session.key()))
                .build();
    }

    @PostMapping("/pay/{key}/rejection")
    ResponseEntity<Void> decline(@PathVariable String key) {
        return backToShop(decide(key, State.DECLINED));
    }

    private CheckoutSession decide(String key, State decision) {
        return sessions.decide(key, decision).orElseThrow(CheckoutController::unknown);
    }

    private static ResponseEntity<Void> backToShop(CheckoutSession session) {
        return ResponseEntity.status(HttpStatus.SEE_OTHER).location(session.redirectUrl()).build();
    }

    private static RuntimeException unknown() {
        return Problems.notFound("There is no such payment");
    }

    /// @param url where the customer's browser goes
    record SessionCreated(URI url) {}
}
