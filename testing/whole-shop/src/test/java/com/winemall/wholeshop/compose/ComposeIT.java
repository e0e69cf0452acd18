package com.winemall.wholeshop.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.local.client.Customer;
import com.winemall.local.client.LedgerClient;
import com.winemall.local.client.MailboxClient;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.client.SignUpClient;
import com.winemall.local.client.UnexpectedResponseException;
import com.winemall.local.demo.OrderDemo;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// The mall in containers, started as in `deploy/compose`. Skipped without `-Pcontainers`, without
/// a container engine, and if the images are not built.
@Tag("by-name")
class ComposeIT {

    private static final Duration WINDOW = Duration.ofSeconds(45);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration RETRY_DELAY = Duration.ofMillis(200);
    private static final int CUSTOMERS = 20;
    private static final int ORDERS_EACH = 15;
    private static final int UNITS = 100;
    private static final int CONCURRENCY = 32;
    private static final int PLACED_BEFORE_THE_KILL = 60;
    private static final PrintWriter OUT = new PrintWriter(System.out, true, UTF_8);

    private static ComposedMall composed;
    private static MallClient mall;

    @BeforeAll
    static void up() {
        composed = ComposedMall.prepare(WINDOW);
        composed.up();
        mall = new MallClient(composed.gateway());
    }

    @AfterAll
    static void down() {
        if (composed != null) {
            composed.downWithVolumes();
        }
    }

    @BeforeEach
    void separate() {
        composed.use(ComposedMall.SEPARATE);
    }

    @ParameterizedTest
    @ValueSource(strings = {ComposedMall.SEPARATE, ComposedMall.ONE_PROCESS})
    void the_demo_succeeds(String file) throws InterruptedException {
        composed.use(file);
        var demo =
                new OrderDemo(
                        mall,
                        new MailboxClient(composed.mailbox()),
                        new LedgerClient(composed.payments()),
                        admin(),
                        new SignUpClient(mall)::create,
                        WINDOW,
                        OUT);

        assertThat(demo.run()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"order-service", "postgres"})
    void every_order_ends_and_releases_its_stock_when_a_container_is_killed(String victim) {
        everyOrderEnds(() -> {
            composed.kill(victim);
            composed.up();
        });
    }

    @Test
    void every_order_ends_when_the_services_move_into_one_process_and_back() {
        everyOrderEnds(() -> {
            composed.use(ComposedMall.ONE_PROCESS);
            composed.use(ComposedMall.SEPARATE);
        });
    }

    /// No order is paid, so at the end no stock may be held.
    ///
    /// @param disturbance the fault to inject while the orders are placed
    private static void everyOrderEnds(Runnable disturbance) {
        var customers = new SignUpClient(mall).create(CUSTOMERS);
        var wine = new OfferClient(mall, admin()).wine("Scarce", UNITS);
        var placed = new AtomicInteger();

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var placing = placeAll(customers, wine, threads, placed);
            await().atMost(TIMEOUT).until(() -> placed.get() >= PLACED_BEFORE_THE_KILL);
            disturbance.run();
            placing.join();
        }

        eventually()
                .untilAsserted(() ->
                        assertThat(outcomes(customers).keySet())
                                .isEqualTo(Set.of("TIMEOUT", "STOCK_OUT")));
        var outcomes = outcomes(customers);
        assertThat(outcomes.values().stream().mapToLong(Long::longValue).sum())
                .isEqualTo(CUSTOMERS * ORDERS_EACH);
        assertThat(outcomes.get("TIMEOUT")).isGreaterThanOrEqualTo(UNITS);
        eventually()
                .untilAsserted(() -> {
                    var stock = mall.get("/api/products/" + wine + "/stock", admin()).expect(200);
                    assertThat(stock.body().get("onHand").asInt()).isEqualTo(UNITS);
                    assertThat(stock.body().get("held").asInt()).isZero();
                });
        eventually().untilAsserted(() -> assertThat(broken()).isEmpty());
    }

    @Test
    void data_in_volumes_survive_new_containers() {
        var customers = new SignUpClient(mall).create(1);
        var wine = new OfferClient(mall, admin()).wine("Kept", 1);
        var order = place(customers.getFirst(), wine, UUID.randomUUID());

        composed.down();
        composed.up();

        var kept = mall.get("/api/orders/" + order, customers.getFirst().accessToken()).expect(200);
        assertThat(kept.body().at("/lines/0/productId").asString()).isEqualTo(wine);
        eventually()
                .untilAsserted(() -> assertThat(outcomes(customers)).containsOnlyKeys("TIMEOUT"));
        eventually().untilAsserted(() -> assertThat(broken()).isEmpty());
    }

    private static CompletableFuture<Void> placeAll(
            List<Customer> customers, String wine, ExecutorService threads, AtomicInteger placed) {
        var permits = new Semaphore(CONCURRENCY);
        var orders =
                customers.stream()
                        .flatMap(customer ->
                                IntStream.range(0, ORDERS_EACH)
                                        .mapToObj(_ ->
                                                CompletableFuture.runAsync(
                                                        () -> {
                                                            permits.acquireUninterruptibly();
                                                            try {
                                                                place(
                                                                        customer,
                                                                        wine,
                                                                        UUID.randomUUID());
                                                                placed.incrementAndGet();
                                                            } finally {
                                                                permits.release();
                                                            }
                                                        },
                                                        threads)));
        return CompletableFuture.allOf(orders.toArray(CompletableFuture[]::new));
    }

    /// Retries the request with the same idempotency key until the order is accepted, as a page
    /// does.
    private static String place(Customer customer, String wine, UUID key) {
        var body = Map.of("lines", List.of(Map.of("productId", wine, "quantity", 1)));
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            String rejection;
            try {
                var response =
                        mall.post(
                                "/api/orders",
                                customer.accessToken(),
                                body,
                                Map.of("Idempotency-Key", key.toString()));
                if (response.status() == 202) {
                    return response.body().get("id").asString();
                }
                rejection = response.toString();
                assertThat(response.status()).as(rejection).isIn(409, 500, 502, 503, 504);
            } catch (UncheckedIOException e) {
                rejection = e.toString();
            }
            assertThat(System.nanoTime()).as(rejection).isLessThan(deadline);
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
    }

    /// Number of orders in each status.
    private static Map<String, Long> outcomes(List<Customer> customers) {
        return customers.stream()
                .flatMap(customer ->
                        mall.get("/api/orders?size=100", customer.accessToken())
                                .expect(200)
                                .body()
                                .get("content")
                                .valueStream())
                .collect(groupingBy(order -> order.get("status").asString(), counting()));
    }

    private static List<String> broken() {
        return mall.get("/api/audit", admin()).brokenRules().stream()
                .map(JsonNode::toString)
                .toList();
    }

    private static String admin() {
        return mall.login(ComposedMall.ADMIN_EMAIL, composed.adminPassword());
    }

    private static ConditionFactory eventually() {
        return await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsMatching(e ->
                        e instanceof UnexpectedResponseException
                                || e instanceof UncheckedIOException);
    }
}
