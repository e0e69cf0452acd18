package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.TIMEOUT;
import static com.winemall.wholeshop.MallExtension.eventually;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.local.client.Customer;
import com.winemall.local.client.CustomerFactory;
import com.winemall.local.client.LedgerClient;
import com.winemall.local.client.MailboxClient;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.OfferClient;
import com.winemall.local.components.Component;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/// Kills components of the mall (SIGKILL) during 500 orders or 200 payments, and starts them again.
/// Every order has to end as expected, the audit to hold, and each customer to get their email and
/// no wrong charge. Only an email that a kill left in doubt may arrive twice.
///
/// Groups of components are killed during orders, one group after the other, and the one process
/// during payments. `-Dmall.all=true` also kills groups during payments, and each component alone.
/// With several instances of each service (see [MallExtension]) the first one is killed. Skipped if
/// another process, such as a running mall, uses the mall's ports.
abstract class KillsUnderLoad {

    private static final int CUSTOMERS = 50;
    private static final int ORDERS_EACH = 10;
    private static final int SCARCE_EACH = 4;
    private static final int SCARCE_UNITS = 100;
    private static final int PLACED_BEFORE_A_KILL = 120;
    private static final int CONCURRENCY = 64;
    private static final int TO_PAY_EACH = 4;
    private static final int PAID_BEFORE_A_KILL = 60;

    /// More emails than one test causes.
    private static final int EMAILS_MAX = 5 * CUSTOMERS * ORDERS_EACH;

    private static final Duration RETRY_DELAY = Duration.ofMillis(200);

    private static final LedgerClient LEDGER =
            new LedgerClient(Ports.STANDARD.address(Port.PAYMENTS));
    private static final MailboxClient MAILBOX =
            new MailboxClient(Ports.STANDARD.address(Port.MAILBOX));
    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    private static MallClient mall;
    private static String admin;

    @BeforeEach
    void logIn() {
        mall = MALL.client();
        admin = MALL.admin();
    }

    @ParameterizedTest
    @MethodSource("victimsOfOrders")
    void every_order_ends_and_gets_its_email_when_components_are_killed(
            List<List<String>> victims) {
        var load = OrderLoad.create();
        MAILBOX.empty();
        var placed = new AtomicInteger();

        Map<String, Scenario> scenarios;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                var placing = load.placeAll(threads, placed);
                killAndStart(victims, placed, PLACED_BEFORE_A_KILL);
                scenarios = placing.join();
            } finally {
                // After a failure, stops the requests that are still retried.
                threads.shutdownNow();
            }
        }

        assertThat(scenarios).hasSize(CUSTOMERS * ORDERS_EACH);
        eventually(TIMEOUT).untilAsserted(() -> assertThat(pending(load)).isEmpty());
        var orders = load.orders();
        assertThat(orders.keySet()).isEqualTo(scenarios.keySet());
        assertThat(outcomes(orders, scenarios)).isEqualTo(OrderLoad.expectedOutcomes());
        MALL.assertAuditHolds();
        eventually(TIMEOUT)
                .untilAsserted(() -> {
                    makePaymentRequestsDue();
                    assertThat(unnotified(orders.keySet())).isEmpty();
                });
        var received = emailsPerOrder(orders.keySet());
        var resent = ordersWithResentEmail();
        assertThat(received)
                .allSatisfy((order, emails) ->
                        assertThat(emails)
                                .as(order)
                                .isBetween(1L, resent.contains(order) ? 2L : 1L));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("victimsOfPayments")
    void every_payment_settles_once_when_components_are_killed(List<List<String>> victims) {
        var before = LEDGER.totals();
        var payers = Payers.create();
        var paid = new AtomicInteger();

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                var paying = payers.payAll(threads, paid);
                killAndStart(victims, paid, PAID_BEFORE_A_KILL);
                paying.join();
            } finally {
                threads.shutdownNow();
            }
        }

        eventually(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(payers.statuses())
                                .isEqualTo(Map.of("PREPARING", (long) payers.orders().size())));
        var now = LEDGER.totals();
        assertThat(now.captured() - before.captured()).isEqualTo(payers.total());
        assertThat(now.held() - before.held()).isZero();
        assertThat(now.refunded() - before.refunded()).isZero();
        MALL.assertAuditHolds();
    }

    static Stream<List<List<String>>> victimsOfOrders() {
        if (!MALL.components().areSeparate()) {
            return Stream.of(List.of(List.of("redis", "postgres"), List.of("kafka", "gateway")));
        }
        return togetherOrAlone(
                List.of(
                        List.of("redis", "postgres", "order-service", "coupon-service"),
                        List.of(
                                "kafka",
                                "user-service",
                                "order-orchestrator",
                                "product-service",
                                "notification-service",
                                "gateway")));
    }

    static Stream<List<List<String>>> victimsOfPayments() {
        if (!MALL.components().areSeparate()) {
            return Stream.of(List.of(List.of("gateway")));
        }
        return Boolean.getBoolean("mall.all")
                ? togetherOrAlone(
                        List.of(List.of("kafka", "order-service"), List.of("postgres", "payments")))
                : Stream.empty();
    }

    /// @param groups the components of each group in the order in which they are started again
    private static Stream<List<List<String>>> togetherOrAlone(List<List<String>> groups) {
        var alone =
                Boolean.getBoolean("mall.all")
                        ? groups.stream().flatMap(List::stream).map(it -> List.of(List.of(it)))
                        : Stream.<List<List<String>>>empty();
        return Stream.concat(Stream.of(groups), alone);
    }

    /// @param completed number of requests that are finished
    /// @param between number of further finished requests before the next group is killed
    private static void killAndStart(
            List<List<String>> groups, AtomicInteger completed, int between) {
        int enough = 0;
        for (var victims : groups) {
            enough += between;
            int now = enough;
            await().atMost(TIMEOUT).until(() -> completed.get() >= now);
            var components = victims.stream().map(MALL::component).toList();
            components.forEach(Component::kill);
            MALL.starter().start(components);
        }
    }

    private static Set<String> pending(OrderLoad load) {
        return load.orders().entrySet().stream()
                .filter(order -> status(order.getValue()).equals("PENDING"))
                .map(Map.Entry::getKey)
                .collect(toSet());
    }

    private static Map<String, Long> outcomes(
            Map<String, JsonNode> orders, Map<String, Scenario> scenarios) {
        return orders.entrySet().stream()
                .collect(
                        groupingBy(
                                order ->
                                        scenarios.get(order.getKey())
                                                + " "
                                                + status(order.getValue()),
                                counting()));
    }

    /// These customers never pay, and their payment requests would wait for two minutes.
    private static void makePaymentRequestsDue() {
        MallDatabases.run(
                "notifications",
                """
                update email set due_at = now()
                where kind = 'PAYMENT_REQUEST' and status = 'PENDING' and due_at > now()
                """);
    }

    /// Orders whose customers got no email, with what became of it.
    private static Map<String, List<JsonNode>> unnotified(Set<String> orders) {
        var notified = emailsPerOrder(orders).keySet();
        return orders.stream()
                .filter(order -> !notified.contains(order))
                .collect(toMap(order -> order, KillsUnderLoad::emailsAbout));
    }

    private static List<String> ordersWithResentEmail() {
        return MallDatabases.run(
                "notifications",
                """
                select split_part(cause, '/', 1)
                from email_resend join email on email.id = email_id
                where previous_status = 'IN_DOUBT'
                """);
    }

    private static List<JsonNode> emailsAbout(String order) {
        return mall.get("/api/notifications?orderId=" + order, admin)
                .expect(200)
                .body()
                .get("content")
                .valueStream()
                .toList();
    }

    private static Map<String, Long> emailsPerOrder(Set<String> orders) {
        Map<String, Long> emails = new HashMap<>();
        for (var email : MAILBOX.newest(EMAILS_MAX)) {
            orders.stream()
                    .filter(order -> email.text().contains(order))
                    .forEach(order -> emails.merge(order, 1L, Long::sum));
        }
        return emails;
    }

    private static String status(JsonNode orderOrEmail) {
        return orderOrEmail.get("status").asString();
    }

    /// What a customer orders.
    private enum Scenario {
        WITH_COUPON,
        WITH_ANOTHER_CUSTOMERS_COUPON,
        SCARCE,
        TWO_LINES
    }

    /// 50 customers with 10 orders each: one order with their own coupon, one with another
    /// customer's coupon, four for a wine that is enough for half of them, and four for two wines.
    private record OrderLoad(
            List<Customer> customers,
            Map<Customer, String> coupons,
            String scarce,
            String plenty,
            String other) {

        static OrderLoad create() {
            var customers = new CustomerFactory(Ports.STANDARD, admin).create(CUSTOMERS);
            var offers = new OfferClient(mall, admin);
            var campaign = offers.campaign("Load", CUSTOMERS);
            var coupons =
                    customers.stream()
                            .collect(
                                    toMap(
                                            customer -> customer,
                                            customer -> offers.claim(campaign, customer)));
            return new OrderLoad(
                    customers,
                    coupons,
                    offers.wine("Scarce", SCARCE_UNITS),
                    offers.wine("Plenty", 100_000),
                    offers.wine("Other", 100_000));
        }

        static Map<String, Long> expectedOutcomes() {
            long all = CUSTOMERS;
            return Map.of(
                    "WITH_COUPON NOTPAYED",
                    all,
                    "WITH_ANOTHER_CUSTOMERS_COUPON CANCELLED",
                    all,
                    "SCARCE NOTPAYED",
                    (long) SCARCE_UNITS,
                    "SCARCE STOCK_OUT",
                    all * SCARCE_EACH - SCARCE_UNITS,
                    "TWO_LINES NOTPAYED",
                    all * (ORDERS_EACH - SCARCE_EACH - 2));
        }

        /// @param placed the counter of accepted orders
        /// @return what was ordered, by order id
        CompletableFuture<Map<String, Scenario>> placeAll(
                ExecutorService threads, AtomicInteger placed) {
            var permits = new Semaphore(CONCURRENCY);
            List<CompletableFuture<Map.Entry<String, Scenario>>> orders = new ArrayList<>();
            for (int round = 0; round < ORDERS_EACH; round++) {
                for (int i = 0; i < customers.size(); i++) {
                    var customer = customers.get(i);
                    var next = customers.get((i + 1) % customers.size());
                    var scenario = scenario(round);
                    var body = body(scenario, coupons.get(customer), coupons.get(next));
                    orders.add(
                            CompletableFuture.supplyAsync(
                                    () -> {
                                        permits.acquireUninterruptibly();
                                        try {
                                            var id = place(customer, body);
                                            placed.incrementAndGet();
                                            return Map.entry(id, scenario);
                                        } finally {
                                            permits.release();
                                        }
                                    },
                                    threads));
                }
            }
            return CompletableFuture.supplyAsync(
                    () ->
                            orders.stream()
                                    .map(CompletableFuture::join)
                                    .collect(toMap(Map.Entry::getKey, Map.Entry::getValue)),
                    threads);
        }

        /// All orders of these customers, by id.
        Map<String, JsonNode> orders() {
            Map<String, JsonNode> orders = new HashMap<>();
            for (var customer : customers) {
                mall.get("/api/orders?size=100", customer.accessToken())
                        .expect(200)
                        .body()
                        .get("content")
                        .forEach(order -> orders.put(order.get("id").asString(), order));
            }
            return orders;
        }

        private static Scenario scenario(int round) {
            return switch (round) {
                case 0 -> Scenario.WITH_COUPON;
                case 1 -> Scenario.WITH_ANOTHER_CUSTOMERS_COUPON;
                default -> round < 2 + SCARCE_EACH ? Scenario.SCARCE : Scenario.TWO_LINES;
            };
        }

        private Map<String, Object> body(Scenario scenario, String own, String anothers) {
            return switch (scenario) {
                case WITH_COUPON -> Map.of("lines", List.of(line(plenty)), "promoCode", own);
                case WITH_ANOTHER_CUSTOMERS_COUPON ->
                        Map.of("lines", List.of(line(plenty)), "promoCode", anothers);
                case SCARCE -> Map.of("lines", List.of(line(scarce)));
                case TWO_LINES -> Map.of("lines", List.of(line(plenty), line(other)));
            };
        }

        /// Retries the request with the same idempotency key until the order is accepted, as a page
        /// does.
        private static String place(Customer customer, Map<String, Object> body) {
            var key = Map.of("Idempotency-Key", UUID.randomUUID().toString());
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            while (true) {
                String rejection;
                try {
                    var response = mall.post("/api/orders", customer.accessToken(), body, key);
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

        private static Map<String, Object> line(String product) {
            return Map.of("productId", product, "quantity", 1);
        }
    }

    /// 50 customers with 4 unpaid orders each, which they pay with different test cards.
    ///
    /// @param orders the customer of each order, by order id
    private record Payers(Map<String, Customer> orders) {

        /// The last card is used until the payment succeeds.
        private static final List<List<String>> CARDS =
                List.of(
                        List.of("tok_ok"),
                        List.of("tok_lost_reply"),
                        List.of("tok_declined", "tok_ok"),
                        List.of("tok_unavailable", "tok_lost_reply"));

        static Payers create() {
            var wine = new OfferClient(mall, admin).wine("To be paid", 100_000);
            var body = Map.<String, Object>of("lines", List.of(OrderLoad.line(wine)));
            Map<String, Customer> orders = new HashMap<>();
            for (var customer : new CustomerFactory(Ports.STANDARD, admin).create(CUSTOMERS)) {
                for (int i = 0; i < TO_PAY_EACH; i++) {
                    orders.put(OrderLoad.place(customer, body), customer);
                }
            }
            var payers = new Payers(orders);
            eventually(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(payers.statuses())
                                    .isEqualTo(Map.of("NOTPAYED", (long) orders.size())));
            return payers;
        }

        long total() {
            return orders.size() * OfferClient.PRICE;
        }

        /// Number of orders in each status.
        Map<String, Long> statuses() {
            return orders.values().stream()
                    .distinct()
                    .flatMap(customer ->
                            mall.get("/api/orders?size=100", customer.accessToken())
                                    .expect(200)
                                    .body()
                                    .get("content")
                                    .valueStream())
                    .collect(groupingBy(KillsUnderLoad::status, counting()));
        }

        /// @param paid the counter of paid orders
        CompletableFuture<Void> payAll(ExecutorService threads, AtomicInteger paid) {
            var permits = new Semaphore(CONCURRENCY);
            var kinds = new AtomicInteger();
            return CompletableFuture.allOf(
                    orders.entrySet().stream()
                            .map(order ->
                                    CompletableFuture.runAsync(
                                            () -> {
                                                permits.acquireUninterruptibly();
                                                try {
                                                    var cards =
                                                            CARDS.get(
                                                                    kinds.getAndIncrement()
                                                                            % CARDS.size());
                                                    pay(order.getKey(), order.getValue(), cards);
                                                    paid.incrementAndGet();
                                                } finally {
                                                    permits.release();
                                                }
                                            },
                                            threads))
                            .toArray(CompletableFuture[]::new));
        }

        /// Retries the payment until the order is paid.
        private static void pay(String order, Customer customer, List<String> cards) {
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            for (int i = 0; ; i++) {
                var card = cards.get(Math.min(i, cards.size() - 1));
                String rejection;
                try {
                    var response =
                            mall.post(
                                    "/api/orders/" + order + "/payment",
                                    customer.accessToken(),
                                    Map.of("method", "CARD", "token", card));
                    if (response.status() == 200
                            || response.body()
                                    .path("orderStatus")
                                    .asString("")
                                    .equals("PREPARING")) {
                        return;
                    }
                    rejection = response.toString();
                    assertThat(response.status())
                            .as(rejection)
                            .isIn(202, 402, 409, 500, 502, 503, 504);
                } catch (UncheckedIOException e) {
                    rejection = e.toString();
                }
                assertThat(System.nanoTime()).as(rejection).isLessThan(deadline);
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }
}
