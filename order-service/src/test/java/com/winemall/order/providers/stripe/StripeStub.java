package com.winemall.order.providers.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparing;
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
/// server errors, disputes, thin events and confirmation tokens follow Stripe's documentation
/// alone.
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
    private static final int PAGE_SIZE = 10;

    // Requests per second, from https://docs.stripe.com/rate-limits.
    private static final int ACCOUNT_RATE = 100;
    private static final int ENDPOINT_RATE = 25;

    private final Map<String, ObjectNode> intents = new HashMap<>();
    private final Map<String, ObjectNode> disputesByIntent = new HashMap<>();
    private final Map<String, List<ObjectNode>> refundsByIntent = new HashMap<>();
    private final Map<String, ObjectNode> retrievable = new HashMap<>();
    private final Map<String, String> methodsByUnusedToken = new HashMap<>();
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
        server.createContext("/v1/refunds", exchange -> serve(exchange, this::refunds));
        server.createContext("/v1/charges", exchange -> serve(exchange, this::retrieve));
        server.createContext("/v1/disputes", exchange -> serve(exchange, this::disputes));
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
                .computeIfAbsent(id, _ -> stored("dispute", "du_"))
                .put("payment_intent", id)
                .put("amount", intent.get("amount").asLong())
                .put("currency", intent.get("currency").asString())
                .put("reason", "credit_not_processed")
                .put("created", 1_000)
                .put("status", status)
                .put("is_charge_refundable", status.startsWith("warning_"))
                .putObject("evidence_details");
    }

    /// Returns the single-use token that Stripe.js creates from the customer's input.
    synchronized String confirmationToken(String paymentMethod) {
        var token = "ctoken_" + UUID.randomUUID();
        methodsByUnusedToken.put(token, paymentMethod);
        return token;
    }

    /// Returns the body of a thin event, which only names the order's object of this type.
    synchronized String thinEvent(String type, String objectType, OrderId order) {
        var intent = intentOf(order);
        var id = intent.get("id").asString();
        var object =
                Stream.concat(
                                Stream.of(intent),
                                retrievable.values().stream()
                                        .filter(it ->
                                                it.get("payment_intent").asString().equals(id)))
                        .filter(it -> it.get("object").asString().equals(objectType))
                        .findAny()
                        .orElseThrow();
        var objectId = object.get("id").asString();
        var event = resource("v2.core.event", "evt_").put("type", type);
        event.putObject("related_object")
                .put("id", objectId)
                .put("type", objectType)
                .put("url", "/v1/%ss/%s".formatted(objectType, objectId));
        return event.toString();
    }

    /// Returns the delivery address and the line items that Stripe passes on to PayPal or Klarna,
    /// as form fields.
    synchronized Map<String, String> purchaseOf(OrderId order) {
        return intentOf(order)
                .path("purchase")
                .propertyStream()
                .collect(toMap(Map.Entry::getKey, it -> it.getValue().asString()));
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

    private Response retrieve(Request request) {
        var found = retrievable.get(request.path().getFirst());
        return found == null ? Response.error(404, "resource_missing", null) : Response.ok(found);
    }

    private Response disputes(Request request) {
        if (!request.path().isEmpty()) {
            return retrieve(request);
        }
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
                    confirm(intent, request);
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

    /// A confirmation token leaves 3-D Secure to Stripe.js, unless the request says otherwise.
    private Response confirm(ObjectNode intent, Request request) {
        var token = request.form().get("confirmation_token");
        var method =
                token == null
                        ? request.field("payment_method")
                        : methodsByUnusedToken.remove(token);
        if (method == null) {
            return Response.error(400, "payment_intent_confirmation_token_invalid", null);
        }
        var purchase = intent.withObjectProperty("purchase");
        request.form()
                .forEach((name, value) -> {
                    if (value.isEmpty()) {
                        purchase.remove(
                                purchase.propertyNames().stream()
                                        .filter(it -> it.startsWith(name + "["))
                                        .toList());
                    } else if (name.startsWith("shipping") || name.startsWith("amount_details")) {
                        purchase.put(name, value);
                    }
                });
        var usesSdk = request.form().getOrDefault("use_stripe_sdk", String.valueOf(token != null));
        return confirm(intent, method, Boolean.parseBoolean(usesSdk));
    }

    private Response confirm(ObjectNode intent, String card, boolean usesSdk) {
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
                intent.withObject(
                                "/next_action/" + (usesSdk ? "use_stripe_sdk" : "redirect_to_url"))
                        .put("url", "https://hooks.stripe.com/3d_secure_2/" + UUID.randomUUID());
                yield Response.ok(intent.put("status", "requires_action"));
            }
            default -> Response.error(400, "resource_missing", intent);
        };
    }

    private Response authorize(ObjectNode intent) {
        authorizedIntents.add(intent.get("id").asString());
        var charge = stored("charge", "ch_").put("disputed", false).put("amount_refunded", 0);
        charge.put("payment_intent", intent.get("id").asString());
        charge.set("metadata", intent.get("metadata"));
        charge.set("refunds", page(List.of(), PAGE_SIZE));
        intent.set("latest_charge", charge);
        boolean isManual =
                intent.at("/payment_method_options/card/capture_method")
                        .asString(intent.get("capture_method").asString())
                        .equals("manual");
        return Response.ok(intent.put("status", isManual ? "requires_capture" : "succeeded"));
    }

    private Response refunds(Request request) {
        if (!request.path().isEmpty()) {
            return retrieve(request);
        }
        return request.form().containsKey("amount") ? refund(request) : listRefunds(request);
    }

    private Response listRefunds(Request request) {
        var all = refundsByIntent.getOrDefault(request.field("payment_intent"), List.of());
        int start = all.indexOf(retrievable.get(request.form().get("starting_after"))) + 1;
        var limit = request.form().getOrDefault("limit", String.valueOf(PAGE_SIZE));
        return Response.ok(page(all.subList(start, all.size()), Integer.parseInt(limit)));
    }

    private static ObjectNode page(List<ObjectNode> resources, int limit) {
        var list = JsonMapper.shared().createObjectNode().put("object", "list");
        list.put("has_more", resources.size() > limit);
        resources.stream().limit(limit).forEach(list.putArray("data")::add);
        return list;
    }

    /// A charge embeds only its ten latest refunds.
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
        var id = request.field("payment_intent");
        var refund = stored("refund", "re_").put("status", "succeeded").put("payment_intent", id);
        refund.putObject("metadata")
                .put("part", request.field("metadata[part]"))
                .put("order_id", request.field("metadata[order_id]"));
        var newestFirst = refundsByIntent.computeIfAbsent(id, _ -> new ArrayList<>());
        newestFirst.addFirst(refund);
        charge.put("amount_refunded", refunded).set("refunds", page(newestFirst, PAGE_SIZE));
        return Response.ok(refund);
    }

    private ObjectNode intent(String id) {
        return Objects.requireNonNull(intents.get(id), id);
    }

    private ObjectNode intentOf(OrderId order) {
        return intents.values().stream()
                .filter(it -> it.at("/metadata/order_id").asString().equals(order.toString()))
                .min(comparing(it -> it.get("status").asString().equals("canceled")))
                .orElseThrow();
    }

    private ObjectNode stored(String type, String idPrefix) {
        var resource = resource(type, idPrefix);
        retrievable.put(resource.get("id").asString(), resource);
        return resource;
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
            return ok(page(resources.toList(), Integer.MAX_VALUE));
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
