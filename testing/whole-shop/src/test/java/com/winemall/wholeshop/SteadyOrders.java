package com.winemall.wholeshop;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.UnexpectedResponseException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// Places orders at a constant rate. Each request is sent once and waits for the outcome; every
/// fourth order is paid.
final class SteadyOrders implements AutoCloseable {

    private static final int PAID_ONE_IN = 4;
    private static final int PAYERS = 16;
    private static final Map<String, Object> PAYMENT = Map.of("method", "CARD", "token", "tok_ok");

    private final MallClient mall;
    private final List<Customer> customers;
    private final Map<String, Object> body;
    private final ScheduledFuture<?> ticks;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicInteger started = new AtomicInteger();
    private final Map<String, Customer> placed = new ConcurrentHashMap<>();
    private final Queue<Lost> lost = new ConcurrentLinkedQueue<>();
    private final Queue<Failed> failed = new ConcurrentLinkedQueue<>();
    private final Queue<Long> nanos = new ConcurrentLinkedQueue<>();

    private SteadyOrders(MallClient mall, List<Customer> customers, String wine, int rate) {
        this.mall = mall;
        this.customers = customers;
        this.body = Map.of("lines", List.of(Map.of("productId", wine, "quantity", 1)));
        this.ticks =
                clock.scheduleAtFixedRate(
                        () -> threads.execute(this::next),
                        0,
                        TimeUnit.SECONDS.toNanos(1) / rate,
                        TimeUnit.NANOSECONDS);
    }

    /// @param rate orders placed each second
    static SteadyOrders begin(MallClient mall, List<Customer> customers, String wine, int rate) {
        return new SteadyOrders(mall, customers, wine, rate);
    }

    /// Stops placing orders, and returns when all requests have a response.
    void end() {
        ticks.cancel(false);
        clock.close();
        threads.close();
    }

    @Override
    public void close() {
        end();
    }

    /// The customer of each accepted order, by order id.
    Map<String, Customer> placed() {
        return placed;
    }

    /// Pays the orders that still await their payment.
    void payRemaining() {
        var statuses = statuses();
        try (var payers = Executors.newFixedThreadPool(PAYERS)) {
            placed.forEach((order, customer) -> {
                if ("NOTPAYED".equals(statuses.get(order))) {
                    payers.execute(() -> pay(order, customer));
                }
            });
        }
    }

    /// Requests without the expected response.
    Collection<Failed> failed() {
        return failed;
    }

    /// Retries the orders that got no response, with their idempotency keys.
    void placeLost() {
        lost.forEach(it -> place(it.customer(), it.key()));
    }

    /// The statuses of all orders of these customers, by order id.
    Map<String, String> statuses() {
        Map<String, String> statuses = new HashMap<>();
        for (var customer : customers) {
            int pages = 1;
            for (int page = 0; page < pages; page++) {
                var response =
                        mall.get("/api/orders?size=100&page=" + page, customer.accessToken())
                                .expect(200)
                                .body();
                pages = response.at("/page/totalPages").asInt();
                response.get("content")
                        .forEach(order ->
                                statuses.put(
                                        order.get("id").asString(),
                                        order.get("status").asString()));
            }
        }
        return statuses;
    }

    String summary() {
        List<Long> sorted = new ArrayList<>(nanos);
        Collections.sort(sorted);
        return "%d orders placed, %d requests failed; order latency %s (p50), %s (p99), %s at most"
                .formatted(
                        placed.size(),
                        failed.size(),
                        quantile(sorted, 0.5),
                        quantile(sorted, 0.99),
                        quantile(sorted, 1));
    }

    private static Duration quantile(List<Long> sorted, double share) {
        return sorted.isEmpty()
                ? Duration.ZERO
                : Duration.ofMillis(
                        sorted.get((int) Math.ceil(share * sorted.size()) - 1) / 1_000_000);
    }

    private void next() {
        int number = started.getAndIncrement();
        var customer = customers.get(number % customers.size());
        var order = place(customer, UUID.randomUUID().toString());
        if (number % PAID_ONE_IN == 0 && order.path("status").asString("").equals("NOTPAYED")) {
            pay(order.get("id").asString(), customer);
        }
    }

    private void pay(String order, Customer customer) {
        post("/api/orders/" + order + "/payment", customer, PAYMENT, Map.of(), 200, 202);
    }

    /// @return a missing node if the order was not accepted
    private JsonNode place(Customer customer, String key) {
        var headers = Map.of("Idempotency-Key", key, "Prefer", "wait=10");
        long startedAt = System.nanoTime();
        var order = post("/api/orders", customer, body, headers, 202);
        if (order.isMissingNode()) {
            lost.add(new Lost(customer, key));
            return order;
        }
        nanos.add(System.nanoTime() - startedAt);
        placed.put(order.get("id").asString(), customer);
        return order;
    }

    /// @return a missing node if the request failed
    private JsonNode post(
            String path,
            Customer customer,
            Map<String, Object> content,
            Map<String, String> headers,
            int... statuses) {
        var startedAt = Instant.now();
        try {
            return mall.post(path, customer.accessToken(), content, headers)
                    .expect(statuses)
                    .body();
        } catch (UncheckedIOException | UnexpectedResponseException e) {
            failed.add(new Failed(startedAt, e.toString()));
            return MissingNode.getInstance();
        }
    }

    private record Lost(Customer customer, String key) {}

    /// @param began when the request was sent
    record Failed(Instant began, String reason) {}
}
