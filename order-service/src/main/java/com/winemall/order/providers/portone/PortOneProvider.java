package com.winemall.order.providers.portone;

import static com.winemall.order.providers.portone.PortOneClient.isInProgress;
import static com.winemall.order.providers.portone.PortOneClient.isUnknownPayment;
import static com.winemall.order.providers.portone.PortOneClient.reason;

import com.winemall.order.orders.core.payments.Charge;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentToken;
import com.winemall.order.providers.client.ProviderGuard;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.settings.installation.Providers;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.WebhookSigner;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The adapter for [PortOne](https://developers.portone.io/api/rest-v2), which connects to Toss
/// Payments, KakaoPay and others. The customer approves a payment in PortOne's window, and this
/// service's confirmation charges it at once. Some channels charge without waiting for the
/// confirmation; the adapter then checks what was charged.
@Component
@ConditionalOnProperty(name = Providers.PAYMENTS, havingValue = "PORTONE")
class PortOneProvider implements PaymentProvider {

    private static final String SETTINGS = "winemall.payments.portone.";
    private static final Duration WEBHOOK_TOLERANCE = Duration.ofMinutes(5);

    private static final int EVENTS_MAX = 1000;

    /// The fields of a ledger item without which a payment would be overlooked.
    private static final List<String> LEDGER_FIELDS =
            List.of("/cursor", "/paymentEvent/paymentId", "/paymentEvent/channel/type");

    private final PortOneClient portOneClient;
    private final WebhookSigner signatures;
    private final String storeId;
    private final Map<String, String> window = new HashMap<>();
    private final Supplier<PaymentMode> mode;
    private final JsonMapper json = JsonMapper.builder().build();

    /// @throws InvalidSettingException if a setting without a default is missing
    PortOneProvider(
            PortOneSettings settings,
            Supplier<PaymentMode> mode,
            RestClient.Builder builder,
            ProviderGuard guard,
            Clock clock) {
        this.storeId = require("store-id", settings.storeId());
        this.mode = mode;
        window.put("provider", "PORTONE");
        window.put("storeId", storeId);
        window.put("channelKey", require("channel-key", settings.channelKey()));
        window.put("payMethod", settings.payMethod());
        if (settings.cashReceipt() != null) {
            window.put("cashReceiptType", settings.cashReceipt().name());
        }
        this.signatures =
                new WebhookSigner(
                        SETTINGS + "webhook-secret",
                        require("webhook-secret", Secret.valueOf(settings.webhookSecret())),
                        WEBHOOK_TOLERANCE,
                        clock);
        var apiSecret = require("api-secret", Secret.valueOf(settings.apiSecret()));
        this.portOneClient = new PortOneClient(builder, settings, guard, storeId, apiSecret);
    }

    private static String require(String setting, @Nullable String value) {
        return InvalidSettingException.require(
                SETTINGS + setting,
                value,
                "Copy it from PortOne's console, see docs/operations/payments.md");
    }

    /// Sends the browser to a page of the shop, because only a script can open PortOne's window.
    @Override
    public BeginResponse begin(Charge charge, URI returnTo) {
        var parameters = new HashMap<>(window);
        parameters.put("currency", mode.get().currency());
        parameters.put("paymentId", PortOneClient.paymentId(charge.orderId()));
        return new PaymentPage(URI.create("/pay/" + charge.orderId()), parameters);
    }

    /// Confirms the payment. PortOne rejects it if the currency, the amount or the channel differ
    /// from those in the request. Its response contains none of them, so the payment is looked up
    /// as well.
    ///
    /// @param token the token from PortOne's window; the payment's own id if there is nothing to
    ///   confirm
    @Override
    public Authorization authorize(Charge charge, PaymentToken token) {
        var id = PortOneClient.paymentId(charge.orderId());
        if (token.value().equals(id)) {
            return findAuthorization(charge, new Declined("nothing was paid"));
        }
        var response =
                portOneClient.post(
                        id,
                        "confirm",
                        "confirm-" + charge.attempt(),
                        Map.of(
                                "storeId",
                                storeId,
                                "paymentToken",
                                token.value(),
                                "currency",
                                mode.get().currency(),
                                "totalAmount",
                                charge.amount(),
                                "isTest",
                                mode.get().test()));
        if (response.isSuccessful()) {
            return findAuthorization(charge, new Unknown("confirmed, and not listed as paid yet"));
        }
        if (response.isRetryable()) {
            return new NotProcessed(reason(response));
        }
        // PortOne also rejects a confirmation if an earlier one has already charged the customer,
        // so the payment is looked up.
        return response.isRejected() && !isInProgress(response)
                ? findAuthorization(charge, new Declined(reason(response)))
                : new Unknown(reason(response));
    }

    private Authorization findAuthorization(Charge charge, Authorization withoutMoney) {
        return switch (find(charge)) {
            case Intent intent -> intent.authorizationFor(charge, mode.get()).orElse(withoutMoney);
            case IntentNotFound _ -> withoutMoney;
            case Unknown unknown -> unknown;
        };
    }

    @Override
    public Capture capture(Charge charge) {
        throw new IllegalStateException(charge.orderId() + " was charged when it was confirmed");
    }

    /// Only checks whether the payment was charged. PortOne reserves no money, so there is nothing
    /// to release. If a confirmation is still in progress, its webhook causes another check.
    @Override
    public VoidResponse voidAuthorization(Charge charge) {
        return switch (find(charge)) {
            case Intent intent ->
                    intent.status() == IntentStatus.CAPTURED ? new AlreadyCaptured() : new Voided();
            case IntentNotFound _ -> new Voided();
            case Unknown unknown -> unknown;
        };
    }

    /// PortOne rejects the refund if more was cancelled since the caller looked the payment up. It
    /// replays its response to an idempotency key for three hours, so the key includes the amount
    /// that is left.
    @Override
    public RefundResponse refund(Charge charge, RefundRequest request) {
        var response =
                portOneClient.post(
                        Objects.requireNonNull(charge.reference()),
                        "cancel",
                        request.name() + "-" + request.refundableAmount(),
                        Map.of(
                                "storeId",
                                storeId,
                                "amount",
                                request.amount(),
                                "currentCancellableAmount",
                                request.refundableAmount(),
                                "reason",
                                PortOneResponseMapper.REFUND + request.name()));
        if (response.isSuccessful()) {
            return PortOneResponseMapper.refundResponse(response.body().path("cancellation"));
        }
        if (!response.isRejected() || isInProgress(response)) {
            return new Unknown(reason(response));
        }
        return switch (PortOneClient.type(response)) {
            // The payment has changed meanwhile. The retry looks it up first, and sees the change.
            case "CANCELLABLE_AMOUNT_CONSISTENCY_BROKEN", "PAYMENT_ALREADY_CANCELLED" ->
                    new Unknown(reason(response));
            // The payment company may be busy, or lack the money until its next settlement.
            case "PG_PROVIDER" -> new RefundRejected(reason(response));
            default -> new RefundFailed(reason(response));
        };
    }

    @Override
    public IntentLookup find(Charge charge) {
        var response = portOneClient.payment(charge.orderId());
        return isUnknownPayment(response)
                ? new IntentNotFound()
                : PortOneResponseMapper.intent(response.body())
                        .map(IntentLookup.class::cast)
                        .orElseGet(() -> new Unknown(reason(response)));
    }

    @Override
    public LedgerPage ledger(Instant from, Instant until, @Nullable String cursor) {
        Map<String, Object> query = new HashMap<>();
        query.put("storeId", storeId);
        query.put("from", from.toString());
        query.put("until", until.toString());
        query.put("size", EVENTS_MAX);
        if (cursor != null) {
            query.put("cursor", cursor);
        }
        var response = portOneClient.events(query);
        if (!response.isSuccessful()) {
            throw new LedgerUnavailableException(reason(response), response.isKeyRejected());
        }
        var items = ledgerItems(response.body());
        return new LedgerPage(
                items.stream()
                        .map(item -> item.path("paymentEvent"))
                        .flatMap(event -> entry(event).stream())
                        .toList(),
                // PortOne's ledger has no event for a dispute.
                Set.of(),
                items.size() < EVENTS_MAX ? null : items.getLast().path("cursor").asString());
    }

    /// PortOne marks this endpoint as unstable. Another format must fail the audit, which raises an
    /// alert, and must not pass for an empty ledger.
    private static List<JsonNode> ledgerItems(JsonNode body) {
        var items = body.path("items");
        if (!items.isArray() || !items.valueStream().allMatch(PortOneProvider::isLedgerItem)) {
            throw new LedgerUnavailableException("PortOne has changed the format of its ledger");
        }
        return items.valueStream().toList();
    }

    private static boolean isLedgerItem(JsonNode item) {
        return LEDGER_FIELDS.stream().allMatch(field -> item.at(field).isValueNode());
    }

    /// Returns empty if the payment does not belong to an order of this shop.
    private Optional<LedgerEntry> entry(JsonNode event) {
        return PortOneResponseMapper.orderId(event)
                .map(order -> {
                    long amount = event.path("totalAmount").path("total").asLong();
                    if (event.path("type").asString("").equals("PAID")) {
                        return new LedgerEntry(
                                order,
                                IntentStatus.CAPTURED,
                                amount,
                                0,
                                PortOneResponseMapper.mode(event));
                    }
                    // The event does not say how much was refunded in total, so the payment is
                    // looked up.
                    return switch (find(new Charge(order, amount, 1, null))) {
                        case Intent it -> it.entry(order);
                        case IntentNotFound _ ->
                                new LedgerEntry(order, IntentStatus.NONE, 0, 0, mode.get());
                        case Unknown(var reason) -> throw new LedgerUnavailableException(reason);
                    };
                });
    }

    @Override
    public ProviderWebhook parseWebhook(Map<String, String> headers, byte[] body) {
        if (!signatures.areValid(headers::get, body)) {
            return new BadSignature();
        }
        try {
            var webhook = json.readTree(body);
            // The webhook version 2024-01-01 has no type.
            if (!webhook.has("type")) {
                return new Unreadable();
            }
            return PortOneResponseMapper.orderId(webhook.path("data"))
                    .<ProviderWebhook>map(order ->
                            switch (webhook.path("type").asString("")) {
                                case "Transaction.Paid" ->
                                        new PaymentUpdated(
                                                order,
                                                new PaymentToken(PortOneClient.paymentId(order)));
                                // This needs its own notice, because the record of a partly
                                // cancelled payment lists no disputes.
                                case "Transaction.DisputeCreated" -> new DisputeOpened(order);
                                default -> new PaymentUpdated(order, null);
                            })
                    .orElseGet(Irrelevant::new);
        } catch (JacksonException _) {
            return new Unreadable();
        }
    }
}
