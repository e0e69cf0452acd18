package com.winemall.order.providers.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.stripe.exception.SignatureVerificationException;
import com.stripe.net.Webhook;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentProvider.BadSignature;
import com.winemall.order.orders.core.payments.PaymentProvider.IntentStatus;
import com.winemall.order.orders.core.payments.PaymentProvider.Irrelevant;
import com.winemall.order.orders.core.payments.PaymentProvider.LedgerEntry;
import com.winemall.order.orders.core.payments.PaymentProvider.PaymentUpdated;
import com.winemall.order.orders.core.payments.PaymentProvider.ProviderWebhook;
import com.winemall.order.orders.core.payments.PaymentProvider.Unreadable;
import com.winemall.order.orders.core.payments.PaymentToken;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reads Stripe's events, from webhooks and from its list of events. Their format depends on the
/// API version of the Stripe account, so only fields that all versions have are read.
final class StripeEventParser {

    /// The metadata key of the order's id. This service sets it on PaymentIntents and refunds, and
    /// Stripe copies it to the charge.
    static final String ORDER = "order_id";

    private static final String THIN_EVENT = "v2.core.event";
    private static final String AUTHORIZED = "payment_intent.amount_capturable_updated";
    private static final String SUCCEEDED = "payment_intent.succeeded";

    static final List<String> LEDGER_EVENTS =
            List.of(
                    AUTHORIZED,
                    SUCCEEDED,
                    "payment_intent.canceled",
                    "charge.refunded",
                    "charge.dispute.created",
                    "charge.dispute.updated",
                    "charge.dispute.funds_withdrawn",
                    "charge.dispute.closed");

    private static final long TOLERANCE_SECONDS = 300;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private StripeEventParser() {}

    /// Retrieves an object from Stripe.
    interface ObjectLookup {

        /// @return its JSON; empty if Stripe has no such object, or payments have none of this type
        Optional<String> find(String type, String id);
    }

    /// Reads a snapshot event, which contains its object, or a thin event, which only names it.
    static ProviderWebhook read(
            Map<String, String> headers,
            byte[] body,
            String secret,
            Clock clock,
            ObjectLookup objects) {
        try {
            var text = new String(body, UTF_8);
            var signature = headers.getOrDefault("stripe-signature", "");
            Webhook.Signature.verifyHeader(text, signature, secret, TOLERANCE_SECONDS, clock);
            var event = JSON.readTree(text);
            var type = event.path("type").asString("").replaceFirst("^v1\\.", "");
            if (event.path("object").asString("").equals(THIN_EVENT)) {
                var related = event.path("related_object");
                return objects.find(
                                related.path("type").asString(""), related.path("id").asString(""))
                        .map(object -> about(type, JSON.readTree(object), objects))
                        .orElseGet(Irrelevant::new);
            }
            var object = event.path("data").path("object");
            return object.isObject() ? about(type, object, objects) : new Unreadable();
        } catch (SignatureVerificationException _) {
            return new BadSignature();
        } catch (JacksonException _) {
            return new Unreadable();
        }
    }

    private static ProviderWebhook about(String eventType, JsonNode object, ObjectLookup objects) {
        // The customer may have approved the payment at the bank's page and never return to the
        // shop, so the webhook confirms it.
        var approved =
                isApproval(eventType) ? new PaymentToken(object.path("id").asString("")) : null;
        var order = isDispute(object) ? disputedOrder(object, objects) : orderId(object);
        return order.<ProviderWebhook>map(it -> new PaymentUpdated(it, approved))
                .orElseGet(Irrelevant::new);
    }

    /// A dispute carries no order ID.
    private static Optional<OrderId> disputedOrder(JsonNode dispute, ObjectLookup objects) {
        return intentIdOf(dispute).flatMap(id -> orderOfIntent(id, objects));
    }

    static Optional<OrderId> orderOfIntent(String id, ObjectLookup objects) {
        return objects.find("payment_intent", id).flatMap(it -> orderId(JSON.readTree(it)));
    }

    /// An immediate method succeeds without an authorisation. The success of this service's own
    /// capture counts too, because an approval of a paid order needs no lookup.
    private static boolean isApproval(String eventType) {
        return eventType.equals(AUTHORIZED) || eventType.equals(SUCCEEDED);
    }

    /// Returns the PaymentIntent's id if the object is a dispute.
    static Optional<String> disputedIntentId(String object) {
        return Optional.of(JSON.readTree(object))
                .filter(StripeEventParser::isDispute)
                .flatMap(StripeEventParser::intentIdOf);
    }

    private static boolean isDispute(JsonNode object) {
        return object.path("object").asString("").equals("dispute");
    }

    private static Optional<String> intentIdOf(JsonNode dispute) {
        return dispute.path("payment_intent").asStringOpt().filter(id -> !id.isEmpty());
    }

    /// @param object a PaymentIntent, a charge, or a dispute, which has no entry
    /// @return empty if the object does not belong to an order of this shop, or its status is
    ///   undecided
    static Optional<LedgerEntry> entry(String object) {
        var json = JSON.readTree(object);
        var intentStatus =
                isCharge(json)
                        ? Optional.of(
                                json.path("refunded").asBoolean()
                                        ? IntentStatus.RETURNED
                                        : IntentStatus.CAPTURED)
                        : intentStatus(json.path("status").asString(""));
        return orderId(json).flatMap(order -> intentStatus.map(it -> entry(order, it, json)));
    }

    private static LedgerEntry entry(OrderId order, IntentStatus intentStatus, JsonNode object) {
        var currency = object.path("currency").asString();
        return new LedgerEntry(
                order,
                intentStatus,
                StripeAmounts.fromStripe(object.path("amount").asLong(), currency),
                StripeAmounts.fromStripe(object.path("amount_refunded").asLong(0), currency),
                mode(currency, object.path("livemode").asBoolean()),
                object.path(isCharge(object) ? "payment_intent" : "id").asStringOpt().orElse(null));
    }

    private static boolean isCharge(JsonNode object) {
        return object.path("object").asString("").equals("charge");
    }

    static PaymentMode mode(String currency, boolean isLive) {
        return new PaymentMode(currency.toUpperCase(Locale.ROOT), !isLive);
    }

    /// @param status the PaymentIntent status
    /// @return empty if it is not decided yet
    static Optional<IntentStatus> intentStatus(String status) {
        return switch (status) {
            case "requires_payment_method", "requires_confirmation", "requires_action" ->
                    Optional.of(IntentStatus.NONE);
            case "requires_capture" -> Optional.of(IntentStatus.AUTHORIZED);
            case "succeeded" -> Optional.of(IntentStatus.CAPTURED);
            case "canceled" -> Optional.of(IntentStatus.RETURNED);
            default -> Optional.empty();
        };
    }

    /// Returns empty if the object has no order id. The Stripe account may also take payments that
    /// are not from this shop.
    private static Optional<OrderId> orderId(JsonNode object) {
        var text = object.path("metadata").path(ORDER).asString("");
        try {
            return Optional.of(new OrderId(UUID.fromString(text)));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
