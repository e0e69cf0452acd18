package com.winemall.order.payments.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// An in-memory stub of Stripe's test mode: PaymentIntents, refunds and idempotency keys.
/// [StripeContractTest] holds it and Stripe to the same behaviour.
final class StripeStub implements AutoCloseable {

    // Stripe's test payment methods, from https://docs.stripe.com/testing.
    static final String ACCEPTED_CARD = "pm_card_visa";
    static final String DECLINED_CARD = "pm_card_visa_chargeDeclinedInsufficientFunds";
    static final String THREE_D_SECURE_CARD = "pm_card_threeDSecure2Required";

    private static final String REDIRECT_METHOD = "pm_redirect_";

    private final Map<String, ObjectNode> intents = new HashMap<>();
    private final Map<String, Response> responsesByKey = new HashMap<>();
    private final HttpServer server;

    /// The server has one thread, so the state needs no locks.
    StripeStub() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/payment_intents", exchange -> serve(exchange, this::route));
        server.createContext("/v1/refunds", exchange -> serve(exchange, this::refund));
        server.createContext(
                "/v1/payment_methods", exchange -> serve(exchange, StripeStub::createMethod));
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void serve(HttpExchange exchange, Function<Request, Response> endpoint)
            throws IOException {
        try (exchange) {
            var request = Request.of(exchange);
            var key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
            var response =
                    key == null
                            ? endpoint.apply(request)
                            : responsesByKey.computeIfAbsent(key, _ -> endpoint.apply(request));
            var body = response.body().getBytes(UTF_8);
            exchange.sendResponseHeaders(response.status(), body.length);
            exchange.getResponseBody().write(body);
        }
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
                        .put("livemode", false)
                        .put("status", "requires_payment_method");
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

    private static Response confirm(ObjectNode intent, String card) {
        intent.remove(List.of("last_payment_error", "next_action"));
        if (card.startsWith(REDIRECT_METHOD)) {
            return redirect(intent, card.substring(REDIRECT_METHOD.length()));
        }
        return switch (card) {
            case ACCEPTED_CARD -> authorize(intent);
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

    private static Response authorize(ObjectNode intent) {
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

    private static ObjectNode resource(String type, String idPrefix) {
        return JsonMapper.shared()
                .createObjectNode()
                .put("object", type)
                .put("id", idPrefix + UUID.randomUUID());
    }

    /// @param path the path segments after the resource type
    private record Request(List<String> path, Map<String, String> form) {

        static Request of(HttpExchange exchange) throws IOException {
            var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            return new Request(
                    Stream.of(exchange.getRequestURI().getPath().split("/")).skip(3).toList(),
                    Stream.of(body.split("&"))
                            .filter(field -> !field.isEmpty())
                            .map(field -> URLDecoder.decode(field, UTF_8).split("=", 2))
                            .collect(toMap(field -> field[0], field -> field[1])));
        }

        String field(String name) {
            return Objects.requireNonNull(form.get(name), name);
        }

        long amount() {
            return Long.parseLong(field("amount"));
        }
    }

    private record Response(int status, String body) {

        static Response ok(ObjectNode resource) {
            return new Response(200, resource.toString());
        }

        static Response error(int status, String code, ObjectNode intent) {
            var body = JsonMapper.shared().createObjectNode();
            body.putObject("error")
                    .put("type", status == 402 ? "card_error" : "invalid_request_error")
                    .put("code", code)
                    .set("payment_intent", intent);
            return new Response(status, body.toString());
        }
    }
}
