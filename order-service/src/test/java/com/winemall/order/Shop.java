package com.winemall.order;

import static com.winemall.order.Concurrently.inBackground;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The service with a new customer, an operator and the [Saga]. Its orders have two bottles of
/// Almaviva for 30,000 won each and a Barolo for 20,000 won, with a discount of 1,000 won: the
/// lines' shares are 750 and 250.
public final class Shop implements AutoCloseable {

    public static final ProductId ALMAVIVA = new ProductId(new UUID(0, 1));
    public static final ProductId BAROLO = new ProductId(new UUID(0, 2));
    public static final long DISCOUNT = 1_000;
    public static final long TOTAL = 79_000;
    public static final Duration WINDOW = Duration.ofMinutes(5);
    public static final String PARCEL = "{\"carrier\":\"Vine Post\",\"trackingNumber\":\"1\"}";

    public static final List<OrderLine> LINES =
            List.of(new OrderLine(ALMAVIVA, 2), new OrderLine(BAROLO, 1));
    private static final List<PricedLine> PRICES =
            List.of(
                    new PricedLine(ALMAVIVA, LocalizedText.of("Almaviva"), 30_000, 2),
                    new PricedLine(BAROLO, LocalizedText.of("Barolo"), 20_000, 1));

    public final Saga saga = new Saga();
    public final Client customer;
    public final Client admin;
    public final Client visitor;

    public Shop(int port) {
        customer = Client.customer(port);
        admin = Client.admin(port);
        visitor = customer.withToken(null);
    }

    public Client newCustomer() {
        return Client.customer(customer.port());
    }

    public Client as(CustomerId id) {
        return new Client(customer.port(), id, TestTokens.customer(id), Map.of());
    }

    public Client newStaff(String role) {
        return Client.staff(customer.port(), role);
    }

    @Override
    public void close() {
        saga.close();
    }

    // The way of an order.

    /// @param more fields of the request's body, each after a comma
    public TestResponse order(String more) {
        var lines = JsonMapper.shared().writeValueAsString(LINES);
        return customer.post("/api/orders", "{\"lines\":%s%s}".formatted(lines, more));
    }

    public OrderId placed() {
        return order("").expect(202).orderId();
    }

    public static OrderCompleted completed(
            OrderId order, long discount, long deliveryCost, Duration window) {
        return Saga.completed(order, PRICES, discount, deliveryCost, window);
    }

    /// The order is NOTPAYED when this returns.
    public OrderId accept(OrderId order, long discount, long deliveryCost) {
        saga.send(completed(order, discount, deliveryCost, WINDOW));
        customer.awaitStatus(order, "NOTPAYED");
        return order;
    }

    public OrderId accept(OrderId order) {
        return accept(order, DISCOUNT, 0);
    }

    public OrderId paymentRequested() {
        return accept(placed());
    }

    /// Lets the time to pay pass, which also ends the test's other unpaid orders.
    public OrderId timedOut() {
        var order = paymentRequested();
        TestClock.RUNNING.advance(WINDOW);
        customer.awaitStatus(order, "TIMEOUT");
        return order;
    }

    /// Returns when the money is authorised. The response waits for [Saga#commitStock].
    public CompletableFuture<TestResponse> startPaying(OrderId order, Client by) {
        var response = inBackground(() -> by.pay(order, "tok_ok"));
        saga.await(order, PaymentAuthorized.class);
        return response;
    }

    public OrderId pay(OrderId order, Client by) {
        var response = startPaying(order, by);
        saga.commitStock(order);
        // On a busy machine the capture can take longer than the request waits for it.
        if (response.join().status() == 202) {
            by.awaitStatus(order, "PREPARING");
        } else {
            assertThat(response.join().expect(200).text("status")).isEqualTo("PREPARING");
        }
        return order;
    }

    public OrderId pay(OrderId order) {
        return pay(order, customer);
    }

    public OrderId paid() {
        return pay(paymentRequested());
    }

    public OrderId deliver(OrderId order) {
        admin.post(order, "shipment", PARCEL).expect(200);
        admin.post(order, "delivery").expect(200);
        return order;
    }

    public OrderId delivered() {
        return deliver(paid());
    }

    /// As its customer reads it.
    public TestResponse get(OrderId order) {
        return customer.get(order);
    }

    public TestResponse get(OrderId order, String subpath) {
        return customer.get("/api/orders/" + order + subpath);
    }

    // Money.

    public TestResponse refund(OrderId order, long amount) {
        return admin.post(order, "refunds", refundOf(amount));
    }

    /// Waits until the order's refunds are in these states, as its customer reads them.
    public void awaitRefunds(OrderId order, String... states) {
        await().untilAsserted(() ->
                assertThat(get(order, "/refunds?all=true").values("state"))
                        .containsExactly(states));
    }

    /// A webhook of the provider.
    public void report(Object about) {
        webhook("good", about.toString()).expect(204);
    }

    public TestResponse webhook(String signature, String body) {
        return visitor.with("Webhook-Signature", signature)
                .post("/api/payments/notifications", body);
    }

    public List<String> brokenChecks() {
        return brokenChecks("/audit/checks");
    }

    /// What a regular audit finds.
    public List<String> brokenChecksSince(Instant since) {
        return brokenChecks("/audit/checks?since=" + since);
    }

    private List<String> brokenChecks(String target) {
        return admin.get(target)
                .expect(200)
                .body()
                .valueStream()
                .filter(check -> !check.get("holds").asBoolean())
                .map(JsonNode::toString)
                .toList();
    }

    // Bodies of requests.

    public static String linesOf(OrderLine... lines) {
        return JsonMapper.shared().writeValueAsString(Map.of("lines", lines));
    }

    public static String refundOf(long amount) {
        return "{\"reason\":\"torn label\",\"restock\":false,\"amount\":" + amount + "}";
    }

    public static String refundOf(ProductId wine, int quantity, String rest) {
        return "{\"reason\":\"cork\",\"lines\":[{\"productId\":\"%s\",\"quantity\":%d}],%s}"
                .formatted(wine, quantity, rest);
    }
}
