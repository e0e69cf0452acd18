package com.winemall.order.providers.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.winemall.contracts.OrderId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// An in-memory stub of Stripe: PaymentIntents, refunds, disputes, idempotency keys and the rate
/// limits of live mode. [StripeContractTest] holds it and Stripe to the same behaviour. Limits,
/// server errors and disputes follow Stripe's documentation alone.
public final class StripeStub implements AutoCloseable {

    // Stripe's test payment methods, from https://docs.stripe.com/testing.
    public static final String ACCEPTED_CARD = "pm_card_visa";
    public static final String THREE_D_SECURE_CARD = "pm_card_threeDSecure2Required";
    static final String DECLINED_CARD = "pm_card_visa_chargeDeclinedInsufficientFunds";

    // Confirming these ends in a server error, before or after the bank has authorised the card.
    static final String ERROR_BEFORE_BANK = "pm_error_before_bank";
    static final String ERROR_AFTER_BANK = "pm_error_after_bank";

    public static final String LOOKUP = "GET /v1/payment_intents/{id}";

    private static final String REDIRECT_METHOD = "pm_redirect_";

    // Requests per second, from https://docs.stripe.com/rate-limits.
    private static final int ACCOUNT_RATE = 100;
    private static final int ENDPOINT_RATE = 25;

    private final Map<String, ObjectNode> intents = new HashMap<>();
    private final Map<String, ObjectNode> disputesByIntent = new HashMap<>();
    private final Map<String, Response> responsesByKey = new HashMap<>();
    private final List<Arrival> admitted = new ArrayList<>();
    private final List<String> authorizedIntents = new ArrayList<>();
    private int rateLimited;
    private final Duration latency;
    private final HttpServer server;

    public StripeStub(Duration latency) throws IOException {
        this.latency = latency;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 256);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/v1/payment_intents", exchange -> serve(exchange, this::route));
        server.createContext("/v1/refunds", exchange -> serve(exchange, this::refund));
        server.createContext("/v1/disputes", exchange -> serve(exchange, this::listDisputes));
        server.createContext("/v1/events", exchange -> serve(exchange, this::listDisputeEvents));
        server.createContext(
                "/v1/payment_methods", exchange -> serve(exchange, StripeStub::createMethod));
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }

    /// The customer passes 3-D Secure.
    ///
    /// @return the PaymentIntent's id, with which the browser returns to the shop
    public synchronized String approve(OrderId order) {
        var intent = intentOf(order);
        authorize(intent);
        return intent.get("id").asString();
    }

    /// Opens a dispute, or changes its status. Only an inquiry leaves the charge refundable.
    synchronized void dispute(OrderId order, String status) {
        var intent = intentOf(order);
        var id = intent.get("id").asString();
        intent.withObject("/latest_charge").put("disputed", true);
        disputesByIntent
                .computeIfAbsent(id, _ -> resource("dispute", "du_"))
                .put("payment_intent", id)
                .put("amount", intent.get("amount").asLong())
                .put("currency", intent.get("currency").asString())
                .put("reason", "credit_not_processed")
                .put("created", 1_000)
                .put("status", status)
                .put("is_charge_refundable", status.startsWith("warning_"))
                .putObject("evidence_details");
    }

    /// Returns the status of the PaymentIntent behind each authorisation of a card.
    public synchronized List<String> authorizations() {
        return authorizedIntents.stream().map(id -> intent(id).get("status").asString()).toList();
    }

    public synchronized long requestsTo(String endpoint) {
        return admitted.stream().filter(it -> it.endpoint().equals(endpoint)).count();
    }

    /// Returns how many requests got a 429.
    public synchronized int rateLimited() {
        return rateLimited;
    }

    private void serve(HttpExchange exchange, Function<Request, Response> handler)
            throws IOException {
        try (exchange) {
            var response = respond(exchange, Request.of(exchange), handler);
            LockSupport.parkNanos(latency.toNanos());
            var body = response.body().getBytes(UTF_8);
            exchange.sendResponseHeaders(response.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /// The rate limiter comes first, so a 429 is not stored under its key. A 500 is.
    private synchronized Response respond(
            HttpExchange exchange, Request request, Function<Request, Response> handler) {
        var path = exchange.getRequestURI().getPath().replaceAll("pi_[^/]+", "{id}");
        if (!admit(exchange.getRequestMethod() + " " + path)) {
            rateLimited++;
            return Response.error(429, "rate_limit", null);
        }
        var key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
        if (key == null) {
            return handler.apply(request);
        }
        if (responsesByKey.containsKey(key)) {
            exchange.getResponseHeaders().set("Idempotent-Replayed", "true");
        }
        return responsesByKey.computeIfAbsent(key, _ -> handler.apply(request));
    }

    private boolean admit(String endpoint) {
        long now = System.nanoTime();
        var lastSecond =
                admitted.reversed().stream()
                        .takeWhile(it -> now - it.nanos() < Duration.ofSeconds(1).toNanos())
                        .map(Arrival::endpoint)
                        .toList();
        return lastSecond.size() < ACCOUNT_RATE
                && Collections.frequency(lastSecond, endpoint) < ENDPOINT_RATE
                && admitted.add(new Arrival(endpoint, now));
    }

    private Response listDisputes(Request request) {
        return Response.list(
                Stream.ofNullable(disputesByIntent.get(request.field("payment_intent"))));
    }

    private Response listDisputeEvents(Request request) {
        var type = "charge.dispute.created";
        return Response.list(
                disputesByIntent.values().stream()
                        .filter(_ -> request.form().containsValue(type))
                        .map(dispute -> {
                            var event = resource("event", "evt_").put("type", type);
                            event.putObject("data").set("object", dispute);
                            return event;
                        }));
    }

    private Response route(Request request) {
        var path = request.path();
        if (path.isEmpty()) {
            return create(request);
        }
        var intent = intent(path.getFirst());
        if (path.size() == 1) {
            return Response.ok(intent);
        }
        var status = intent.get("status").asString();
        return switch (path.getLast() + " " + status) {
            case "confirm requires_payment_method", "confirm requires_action" ->
                    confirm(intent, request.field("payment_method"));
            case "capture requires_capture" -> Response.ok(intent.put("status", "succeeded"));
            case "cancel requires_payment_method",
                    "cancel requires_action",
                    "cancel requires_capture" ->
                    Response.ok(intent.put("status", "canceled"));
            default -> Response.error(400, "payment_intent_unexpected_state", intent);
        };
    }

    private Response create(Request request) {
        var intent =
                resource("payment_intent", "pi_")
                        .put("amount", request.amount())
                        .put("currency", request.field("currency"))
                        .put("capture_method", request.field("capture_method"))
                        .put("livemode", request.isLive())
                        .put("status", "requires_payment_method");
        intent.putObject("metadata").put("order_id", request.field("metadata[order_id]"));
        var ofCards = request.form().get("payment_method_options[card][capture_method]");
        if (ofCards != null) {
            intent.withObject("/payment_method_options/card").put("capture_method", ofCards);
        }
        var types = intent.putArray("allowed_payment_method_types");
        request.form()
                .forEach((name, value) -> {
                    if (name.startsWith("allowed_payment_method_types")) {
                        types.add(value);
                    }
                });
        intents.put(intent.get("id").asString(), intent);
        return Response.ok(intent);
    }

    private static Response createMethod(Request request) {
        return Response.ok(
                resource("payment_method", REDIRECT_METHOD)
                        .put("id", REDIRECT_METHOD + request.field("type")));
    }

    private static Response redirect(ObjectNode intent, String type) {
        if (intent.path("allowed_payment_method_types")
                .valueStream()
                .noneMatch(it -> it.asString().equals(type))) {
            return Response.error(400, "payment_intent_incompatible_payment_method", intent);
        }
        intent.withObject("/next_action/redirect_to_url")
                .put("url", "https://pm-redirects.stripe.com/authorize/" + UUID.randomUUID());
        return Response.ok(intent.put("status", "requires_action"));
    }

    private Response confirm(ObjectNode intent, String card) {
        intent.remove(List.of("last_payment_error", "next_action"));
        if (card.startsWith(REDIRECT_METHOD)) {
            return redirect(intent, card.substring(REDIRECT_METHOD.length()));
        }
        return switch (card) {
            case ACCEPTED_CARD -> authorize(intent);
            case ERROR_BEFORE_BANK -> Response.SERVER_ERROR;
            case ERROR_AFTER_BANK -> {
                authorize(intent);
                yield Response.SERVER_ERROR;
            }
            case DECLINED_CARD -> {
                intent.putObject("last_payment_error")
                        .put("message", "Your card has insufficient funds.");
                yield Response.error(
                        402, "card_declined", intent.put("status", "requires_payment_method"));
            }
            case THREE_D_SECURE_CARD -> {
                intent.withObject("/next_action/redirect_to_url")
                        .put("url", "https://hooks.stripe.com/3d_secure_2/" + UUID.randomUUID());
                yield Response.ok(intent.put("status", "requires_action"));
            }
            default -> Response.error(400, "resource_missing", intent);
        };
    }

    private Response authorize(ObjectNode intent) {
        authorizedIntents.add(intent.get("id").asString());
        var charge = resource("charge", "ch_").put("disputed", false).put("amount_refunded", 0);
        charge.putObject("refunds").put("object", "list").putArray("data");
        intent.set("latest_charge", charge);
        boolean isManual =
                intent.at("/payment_method_options/card/capture_method")
                        .asString(intent.get("capture_method").asString())
                        .equals("manual");
        return Response.ok(intent.put("status", isManual ? "requires_capture" : "succeeded"));
    }

    private Response refund(Request request) {
        var intent = intent(request.field("payment_intent"));
        var charge = intent.withObject("/latest_charge");
        var dispute = disputesByIntent.get(request.field("payment_intent"));
        if (dispute != null && !dispute.get("is_charge_refundable").asBoolean()) {
            return Response.error(400, "charge_disputed", null);
        }
        long refunded = charge.get("amount_refunded").asLong() + request.amount();
        if (refunded > intent.get("amount").asLong()) {
            return Response.error(400, "amount_too_large", intent);
        }
        var refund = resource("refund", "re_").put("status", "succeeded");
        refund.putObject("metadata").put("part", request.field("metadata[part]"));
        charge.put("amount_refunded", refunded).withArray("/refunds/data").add(refund);
        return Response.ok(refund);
    }

    private ObjectNode intent(String id) {
        return Objects.requireNonNull(intents.get(id), id);
    }

    private ObjectNode intentOf(OrderId order) {
        return intents.values().stream()
                .filter(it -> it.at("/metadata/order_id").asString().equals(order.toString()))
                .findAny()
                .orElseThrow();
    }

    private static ObjectNode resource(String type, String idPrefix) {
        return JsonMapper.shared()
                .createObjectNode()
                .put("object", type)
                .put("id", idPrefix + UUID.randomUUID());
    }

    private record Arrival(String endpoint, long nanos) {}

    /// @param path the path segments after the resource type
    /// @param form the fields of the body and the query
    private record Request(List<String> path, Map<String, String> form, boolean isLive) {

        static Request of(HttpExchange exchange) throws IOException {
            var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            var query = Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
            return new Request(
                    Stream.of(exchange.getRequestURI().getPath().split("/")).skip(3).toList(),
                    Stream.of((body + "&" + query).split("&"))
                            .filter(field -> !field.isEmpty())
                            .map(field -> URLDecoder.decode(field, UTF_8).split("=", 2))
                            .collect(toMap(field -> field[0], field -> field[1])),
                    exchange.getRequestHeaders().getFirst("Authorization").contains("_live_"));
        }

        String field(String name) {
            return Objects.requireNonNull(form.get(name), name);
        }

        long amount() {
            return Long.parseLong(field("amount"));
        }
    }

    private record Response(int status, String body) {

        static final Response SERVER_ERROR =
                new Response(500, "{\"error\": {\"type\": \"api_error\"}}");

        static Response list(Stream<ObjectNode> resources) {
            var list = JsonMapper.shared().createObjectNode().put("object", "list");
            resources.forEach(list.put("has_more", false).putArray("data")::add);
            return ok(list);
        }

        static Response ok(ObjectNode resource) {
            return new Response(200, resource.toString());
        }

        static Response error(int status, String code, @Nullable ObjectNode intent) {
            var body = JsonMapper.shared().createObjectNode();
            body.putObject("error")
                    .put("type", status == 402 ? "card_error" : "invalid_request_error")
                    .put("code", code)
                    .set("payment_intent", intent);
            return new Response(status, body.toString());
        }
    }
}
