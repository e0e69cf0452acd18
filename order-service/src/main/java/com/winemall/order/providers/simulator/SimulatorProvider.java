package com.winemall.order.providers.simulator;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.AmountMismatch;
import com.winemall.order.orders.core.payments.PaymentToken;
import com.winemall.order.providers.client.ProviderClient;
import com.winemall.order.providers.client.ProviderClient.Response;
import com.winemall.order.providers.client.ProviderGuard;
import com.winemall.settings.installation.Providers;
import com.winemall.starter.secret.SecretSetting;
import com.winemall.starter.secret.WebhookSigner;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.core.env.Environment;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The simulated provider, with one payment intent per order.
///
/// It returns 503 if it has done nothing, and 4xx for a permanent rejection. After any other error
/// response the operation may have happened.
@Component
@ConditionalOnProperty(name = Providers.PAYMENTS, havingValue = "SIMULATOR")
class SimulatorProvider implements PaymentProvider {

    private static final int CONFLICT = 409;
    private static final int NOT_FOUND = 404;

    private static final Duration WEBHOOK_TOLERANCE = Duration.ofMinutes(5);
    private static final SecretSetting WEBHOOK_SECRET =
            new SecretSetting(
                    "winemall.payments.provider.webhook-secret",
                    "whsec_dGhlc2UgcGF5bWVudHMgYXJlIGZvciB0aGUgbG9jYWwgbWFsbCBvbmx5");

    private final ProviderClient providerClient;
    private final Supplier<PaymentMode> mode;
    private final @Nullable WebhookSigner signatures;
    private final JsonMapper json = JsonMapper.builder().build();

    SimulatorProvider(
            ProviderSettings settings,
            Supplier<PaymentMode> mode,
            RestClient.Builder builder,
            ProviderGuard guard,
            Environment environment,
            Clock clock) {
        this.providerClient = new ProviderClient(builder, settings.url(), guard);
        this.mode = mode;
        this.signatures =
                settings.webhookSecret() == null
                        ? null
                        : new WebhookSigner(
                                WEBHOOK_SECRET,
                                settings.webhookSecret(),
                                WEBHOOK_TOLERANCE,
                                environment,
                                clock);
    }

    @Override
    public BeginResponse begin(Charge charge, URI returnTo) {
        var body =
                Map.of(
                        "orderId",
                        charge.orderId(),
                        "amount",
                        charge.amount(),
                        "currency",
                        mode.get().currency(),
                        "returnTo",
                        returnTo,
                        "test",
                        mode.get().test());
        var response =
                providerClient.send(it ->
                        it.post()
                                .uri("/payment-sessions")
                                .contentType(MediaType.APPLICATION_JSON)
                                .body(body));
        return response.isSuccessful()
                ? new PaymentPage(URI.create(response.body().path("url").asString()), Map.of())
                : new NotProcessed(response.code());
    }

    @Override
    public Authorization authorize(Charge charge, PaymentToken token) {
        var body =
                Map.of(
                        "amount",
                        charge.amount(),
                        "attempt",
                        charge.attempt(),
                        "token",
                        token.value(),
                        "currency",
                        mode.get().currency(),
                        "test",
                        mode.get().test());
        var response = post(charge, "authorization", charge.key("authorization"), body);
        if (response.isSuccessful()) {
            var reference = charge.orderId().toString();
            if (intentStatus(response.body()).orElse(IntentStatus.AUTHORIZED)
                    != IntentStatus.CAPTURED) {
                return new Authorized(reference);
            }
            return response.body().path("amount").asLong(charge.amount()) == charge.amount()
                    ? new AutoCaptured(reference)
                    : new AmountMismatch();
        }
        if (response.isRetryable()) {
            return new NotProcessed(response.code());
        }
        return response.isRejected() ? new Declined(response.code()) : response.unknown();
    }

    @Override
    public Capture capture(Charge charge) {
        var body = Map.of("amount", charge.amount());
        var response = post(charge, "capture", charge.key("capture"), body);
        if (response.isSuccessful()) {
            return new Captured();
        }
        return response.isRejected() ? new CaptureRejected(response.code()) : response.unknown();
    }

    @Override
    public VoidResponse voidAuthorization(Charge charge) {
        var response = post(charge, "void", charge.key("void"), Map.of());
        if (response.isSuccessful()) {
            return new Voided();
        }
        return response.status() == CONFLICT ? new AlreadyCaptured() : response.unknown();
    }

    @Override
    public RefundResponse refund(Charge charge, RefundRequest request) {
        var body = Map.of("amount", request.amount(), "name", request.name());
        var response = post(charge, "refund", charge.key("refund") + "/" + request.name(), body);
        if (response.isSuccessful()) {
            return refunds(response.body())
                    .getOrDefault(request.name(), new Unknown("a response without the refund"));
        }
        if (!response.isRejected()) {
            return response.unknown();
        }
        return response.code().equals("TOO_MANY_CANCELLATIONS")
                ? new RefundFailed(response.code())
                : new RefundRejected(response.code());
    }

    @Override
    public IntentLookup find(Charge charge) {
        var response =
                providerClient.send(it -> it.get().uri("/payment-intents/{id}", charge.orderId()));
        if (response.isSuccessful()) {
            return intent(response.body());
        }
        return response.status() == NOT_FOUND ? new IntentNotFound() : response.unknown();
    }

    @Override
    public CardLookup cardOf(Charge charge) {
        var response =
                providerClient.send(it -> it.get().uri("/payment-intents/{id}", charge.orderId()));
        return response.isSuccessful()
                ? new CardFound(response.body().at("/terms/fingerprint").asStringOpt().orElse(null))
                : response.unknown();
    }

    @Override
    public LedgerPage ledger(Instant from, Instant until, @Nullable String cursor) {
        var response =
                providerClient.send(it ->
                        it.get()
                                .uri(
                                        "/payment-changes?from={from}&until={until}&cursor={cursor}",
                                        from,
                                        until,
                                        cursor == null ? "" : cursor));
        if (!response.isSuccessful()) {
            throw new LedgerUnavailableException(response.code());
        }
        var intents = response.body().path("content").valueStream().toList();
        return new LedgerPage(
                intents.stream().map(this::entry).toList(),
                intents.stream()
                        .filter(intent -> !disputes(intent).isEmpty())
                        .map(intent -> entry(intent).orderId())
                        .collect(Collectors.toSet()),
                response.body().path("next").asStringOpt().orElse(null));
    }

    private LedgerEntry entry(JsonNode intent) {
        return new LedgerEntry(
                new OrderId(UUID.fromString(intent.path("id").asString())),
                intentStatus(intent).orElseThrow(),
                intent.path("amount").asLong(),
                intent.path("refunded").asLong(),
                mode(intent));
    }

    @Override
    public ProviderWebhook parseWebhook(Map<String, String> headers, byte[] body) {
        if (signatures == null || !signatures.areValid(headers::get, body)) {
            return new BadSignature();
        }
        try {
            var payment = json.readTree(body).path("data");
            var order = new OrderId(UUID.fromString(payment.path("orderId").asString("")));
            var approved = payment.path("paymentKey").asStringOpt().map(PaymentToken::new);
            return new PaymentUpdated(order, approved.orElse(null));
        } catch (JacksonException _) {
            return new Unreadable();
        } catch (IllegalArgumentException _) {
            return new Irrelevant();
        }
    }

    private IntentLookup intent(JsonNode intent) {
        return intentStatus(intent)
                .<IntentLookup>map(intentStatus ->
                        new Intent(
                                intentStatus,
                                intent.path("attempt").asInt(0),
                                intent.path("id").asString(""),
                                intent.path("amount").asLong(0),
                                intent.path("refunded").asLong(0),
                                mode(intent),
                                refunds(intent),
                                disputes(intent)))
                .orElseGet(() -> new Unknown("an intent with an unknown status"));
    }

    /// The simulator has no inquiries, and omits `refundable`.
    private List<Dispute> disputes(JsonNode intent) {
        var reader =
                json.readerFor(Dispute.class)
                        .without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
        return intent.at("/postCapture/disputes")
                .valueStream()
                .<Dispute>map(reader::readValue)
                .toList();
    }

    /// An intent that was voided before any authorisation has no currency.
    private PaymentMode mode(JsonNode intent) {
        return new PaymentMode(
                intent.at("/terms/currency").asString(mode.get().currency()),
                intent.at("/terms/test").asBoolean(false));
    }

    private static Map<String, RefundResponse> refunds(JsonNode intent) {
        return intent.at("/postCapture/refunds")
                .valueStream()
                .collect(
                        Collectors.toMap(
                                refund -> refund.path("name").asString(),
                                refund ->
                                        switch (refund.path("status").asString()) {
                                            case "SUCCEEDED" -> new Refunded();
                                            case "FAILED" ->
                                                    new RefundFailed("the bank has sent it back");
                                            default -> new RefundPending();
                                        }));
    }

    private static Optional<IntentStatus> intentStatus(JsonNode intent) {
        return switch (intent.path("status").asString("")) {
            case "REQUIRES_PAYMENT" -> Optional.of(IntentStatus.NONE);
            case "AUTHORIZED" -> Optional.of(IntentStatus.AUTHORIZED);
            case "CAPTURED" -> Optional.of(IntentStatus.CAPTURED);
            case "VOIDED", "REFUNDED" -> Optional.of(IntentStatus.RETURNED);
            default -> Optional.empty();
        };
    }

    private Response post(Charge charge, String operation, String key, Object body) {
        return providerClient.send(it ->
                it.post()
                        .uri("/payment-intents/{id}/{operation}", charge.orderId(), operation)
                        .header("Idempotency-Key", key)
                        .contentType(MediaType.APPLICATION_JSON)
                        .body(body));
    }
}
