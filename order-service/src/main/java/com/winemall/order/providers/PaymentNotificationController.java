package com.winemall.order.providers;

import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.BadSignature;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeOpened;
import com.winemall.order.orders.core.payments.PaymentProvider.Irrelevant;
import com.winemall.order.orders.core.payments.PaymentProvider.PaymentUpdated;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.orders.core.payments.PaymentProvider.Unreadable;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Receives the payment provider's webhooks.
@RestController
class PaymentNotificationController {

    private static final Logger log = LoggerFactory.getLogger(PaymentNotificationController.class);

    private static final byte[] NOTHING = {};

    private final PaymentProvider provider;
    private final PaymentWebhookHandler webhookHandler;
    private final WebhookReceiptRepository receipts;

    PaymentNotificationController(
            PaymentProvider provider,
            PaymentWebhookHandler webhookHandler,
            WebhookReceiptRepository receipts) {
        this.provider = provider;
        this.webhookHandler = webhookHandler;
        this.receipts = receipts;
    }

    /// @param headers the request headers, including the provider's signature
    @Operation(
            summary = "Receive a payment provider webhook",
            description =
                    """
                    Authenticated by signature instead of an access token. A webhook with an invalid
                    signature has no effect, and one in an unknown format gets a 400. The provider
                    retries after a 503.
                    """)
    @PermitAll
    @ProblemCodes({"401 BAD_SIGNATURE", "503 PAYMENT_UNAVAILABLE"})
    @PostMapping("/api/payments/notifications")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void receive(
            @RequestHeader HttpHeaders headers,
            @RequestBody(required = false) byte @Nullable [] body) {
        Map<String, String> first = new HashMap<>();
        headers.forEach(
                (name, values) -> first.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
        boolean isSettled =
                switch (provider.parseWebhook(first, body == null ? NOTHING : body)) {
                    case PaymentUpdated webhook -> webhookHandler.handle(webhook);
                    case DisputeOpened webhook -> webhookHandler.handle(webhook);
                    case Unknown _ -> false;
                    case Irrelevant _ -> true;
                    case Unreadable _ -> {
                        log.warn("payment webhook has an unknown format");
                        throw ProblemException.invalid(
                                "body", "must be an event in a supported format");
                    }
                    case BadSignature _ ->
                            throw new ProblemException(
                                    OrderProblem.BAD_SIGNATURE,
                                    "The signature does not match the body, or is too old");
                };
        if (!isSettled) {
            throw new ProblemException(
                    OrderProblem.PAYMENT_UNAVAILABLE,
                    "The payment could not be settled; send this again later");
        }
        receipts.recordReceipt();
    }
}
