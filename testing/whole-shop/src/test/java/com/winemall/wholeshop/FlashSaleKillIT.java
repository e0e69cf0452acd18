package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.OUT;
import static com.winemall.wholeshop.MallExtension.TIMEOUT;
import static com.winemall.wholeshop.MallExtension.eventually;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.local.client.Customer;
import com.winemall.local.client.MallClient.MallResponse;
import com.winemall.local.client.OfferClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/// Customers enter a sale and claim coupons, each with two requests, while components are killed
/// (SIGKILL) and started again. Every confirmed admission has to be kept, no others may exist, and
/// the audits have to hold.
///
/// One case runs by default. `-Dmall.all=true` runs all of them, and `-Dmall.customers=5000` sets
/// the number of customers.
@Tag("nightly")
class FlashSaleKillIT {

    private static final int CUSTOMERS = Integer.getInteger("mall.customers", 600);
    private static final int CLICKS = 2;
    private static final int UNITS = CUSTOMERS / 3;
    private static final int COUPONS = CUSTOMERS / 2;
    private static final int RESPONSES_BEFORE_THE_FAULT = CUSTOMERS / 6;
    private static final int CONCURRENCY = 128;
    private static final Duration RETRY_DELAY = Duration.ofMillis(200);

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    /// What is killed.
    enum Fault {
        ORDER_SERVICE,
        COUPON_SERVICE,
        REDIS,
        /// Redis is started again without its data.
        REDIS_WITH_DATA_LOSS;

        void inject() {
            var component = MALL.component(victim());
            component.kill();
            if (this == REDIS_WITH_DATA_LOSS) {
                deleteData("redis");
            }
            MALL.starter().start(List.of(component));
        }

        private String victim() {
            return switch (this) {
                case ORDER_SERVICE -> "order-service";
                case COUPON_SERVICE -> "coupon-service";
                case REDIS, REDIS_WITH_DATA_LOSS -> "redis";
            };
        }
    }

    static Stream<Fault> faults() {
        if (!MALL.components().areSeparate()) {
            return Stream.of(Fault.ORDER_SERVICE);
        }
        return Boolean.getBoolean("mall.all")
                ? Stream.of(Fault.values())
                : Stream.of(Fault.REDIS_WITH_DATA_LOSS);
    }

    @ParameterizedTest
    @MethodSource("faults")
    void confirmed_admissions_survive_the_kill_of_any_component(Fault fault)
            throws InterruptedException {
        var customers = MALL.customers().create(CUSTOMERS);
        var offers = new OfferClient(MALL.client(), MALL.admin());
        var wine = offers.wine("Flash sale", UNITS);
        var sale =
                "/api/sales/"
                        + offers.release("Flash sale", wine, UNITS, Map.of("hasWaitlist", true));
        var campaign = "/api/coupon-campaigns/" + offers.campaign("Flash sale", COUPONS);
        var responses = new CountDownLatch(RESPONSES_BEFORE_THE_FAULT);
        var entries = new Clicks(sale + "/entries", responses);
        var claims = new Clicks(campaign + "/claims", responses);

        long startedAt = System.nanoTime();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                entries.begin(customers, threads);
                claims.begin(customers, threads);
                assertThat(responses.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)).isTrue();
                int completed = entries.results.size() + claims.results.size();
                fault.inject();
                OUT.println(fault + " after " + completed + " responses");
                await().atMost(TIMEOUT).until(() -> entries.areComplete() && claims.areComplete());
            } finally {
                threads.shutdownNow();
            }
        }
        OUT.println(
                "%s: %d clicks completed in %.1f s; sale %s, campaign %s"
                        .formatted(
                                fault,
                                entries.results.size() + claims.results.size(),
                                (System.nanoTime() - startedAt) / 1e9,
                                entries.counts(),
                                claims.counts()));

        assertEntries(sale, entries);
        assertClaims(campaign, claims);
        MALL.assertAuditHolds();
    }

    private static void assertEntries(String sale, Clicks entries) {
        var me = sale + "/entries/me";
        var admitted = entries.resultsWith("orderId");
        assertThat(admitted).hasSize(UNITS);
        assertThat(admitted.values().stream().map(click -> number(me, click)).sorted())
                .containsExactlyElementsOf(oneTo(UNITS));
        eventually()
                .untilAsserted(() ->
                        assertThat(admitted.values()).allSatisfy(FlashSaleKillIT::assertHasOrder));
        assertOthersWaitlisted(entries, admitted, me);
        assertNoDrift(sale);
    }

    private static void assertClaims(String campaign, Clicks claims) {
        var me = campaign + "/claims/me";
        var assigned = claims.resultsWith("couponCode");
        assertThat(assigned).hasSize(COUPONS);
        assertThat(assigned.values().stream().map(click -> click.text("couponCode")).distinct())
                .hasSize(COUPONS);
        assertThat(assigned.values())
                .allSatisfy(click ->
                        assertThat(get(me, click.customer()).get("couponCode"))
                                .isEqualTo(click.body().get("couponCode")));
        assertOthersWaitlisted(claims, assigned, me);
        assertNoDrift(campaign);
    }

    /// The other customers are waitlisted, without gaps in the positions.
    private static void assertOthersWaitlisted(
            Clicks clicks, Map<String, ClickResult> served, String me) {
        var waiting =
                clicks.results.stream()
                        .filter(click -> !served.containsKey(click.customer().id()))
                        .collect(
                                toMap(
                                        click -> click.customer().id(),
                                        click -> click,
                                        (_, it) -> it))
                        .values();
        assertThat(waiting).hasSize(CUSTOMERS - served.size());
        assertThat(waiting).allMatch(click -> click.text("outcome").equals("WAITLISTED"));
        assertThat(
                        waiting.stream()
                                .map(click -> get(me, click.customer()).get("position").asLong())
                                .sorted())
                .containsExactlyElementsOf(oneTo(waiting.size()));
    }

    /// The customer's number, which has to be the same in all responses.
    private static long number(String me, ClickResult result) {
        long number = get(me, result.customer()).get("number").asLong();
        if (result.text("outcome").equals("ADMITTED")) {
            assertThat(result.body().get("number").asLong()).isEqualTo(number);
        }
        return number;
    }

    private static void assertHasOrder(ClickResult result) {
        var orders = get("/api/orders?size=100", result.customer()).get("content");
        assertThat(orders).hasSize(1);
        assertThat(orders.get(0).get("id").asString()).isEqualTo(result.text("orderId"));
        assertThat(orders.get(0).get("status").asString()).isEqualTo("NOTPAYED");
        // These winners have no WebSocket, so they load the checkout as a reloaded page does.
        var checkout =
                get("/api/orders/" + result.text("orderId") + "/checkout", result.customer());
        assertThat(checkout.at("/saved/unpaidOrderId").asString())
                .isEqualTo(result.text("orderId"));
    }

    private static void assertNoDrift(String pool) {
        eventually()
                .untilAsserted(() ->
                        assertThat(
                                        MALL.client()
                                                .get(pool + "/audit", MALL.admin())
                                                .expect(200)
                                                .body()
                                                .get("drift")
                                                .asLong())
                                .isZero());
    }

    private static List<Long> oneTo(int count) {
        return LongStream.rangeClosed(1, count).boxed().toList();
    }

    private static JsonNode get(String path, Customer customer) {
        return MALL.client().get(path, customer.accessToken()).expect(200).body();
    }

    private static void deleteData(String server) {
        try (var files = Files.walk(MALL.home().data().resolve(server))) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// All requests for one sale or campaign.
    private static final class Clicks {

        private final String path;
        private final CountDownLatch responses;
        private final Semaphore permits = new Semaphore(CONCURRENCY);
        private final Queue<ClickResult> results = new ConcurrentLinkedQueue<>();

        /// @param responses a latch that counts down on each response
        Clicks(String path, CountDownLatch responses) {
            this.path = path;
            this.responses = responses;
        }

        void begin(List<Customer> customers, ExecutorService threads) {
            for (var customer : customers) {
                for (int click = 0; click < CLICKS; click++) {
                    threads.execute(() -> click(customer));
                }
            }
        }

        boolean areComplete() {
            return results.size() == CUSTOMERS * CLICKS;
        }

        /// Number of responses by outcome.
        Map<String, Long> counts() {
            return results.stream()
                    .collect(groupingBy(ClickResult::outcome, TreeMap::new, counting()));
        }

        /// The responses that contain this field, by customer id. All responses to one customer
        /// must agree.
        Map<String, ClickResult> resultsWith(String field) {
            Map<String, ClickResult> each = new TreeMap<>();
            for (var it : results) {
                if (!it.text(field).isEmpty()) {
                    var other = each.putIfAbsent(it.customer().id(), it);
                    if (other != null) {
                        assertThat(it.text(field)).isEqualTo(other.text(field));
                    }
                }
            }
            return each;
        }

        /// Retries the request with the same idempotency key until there is a response, as a page
        /// does.
        private void click(Customer customer) {
            var key = Map.of("Idempotency-Key", UUID.randomUUID().toString());
            permits.acquireUninterruptibly();
            try {
                while (!Thread.currentThread().isInterrupted()) {
                    try {
                        var response =
                                MALL.client().post(path, customer.accessToken(), Map.of(), key);
                        if (response.status() < 300 || isDuplicate(response)) {
                            results.add(new ClickResult(customer, response.body()));
                            responses.countDown();
                            return;
                        }
                        assertThat(response.status())
                                .as(response.toString())
                                .isIn(500, 502, 503, 504);
                    } catch (UncheckedIOException e) {
                        OUT.println(e);
                    }
                    LockSupport.parkNanos(RETRY_DELAY.toNanos());
                }
            } finally {
                permits.release();
            }
        }
    }

    /// The customer's other request was already accepted.
    private static boolean isDuplicate(MallResponse response) {
        return response.body().path("code").asString("").equals("ALREADY_ENTERED");
    }

    /// The response to one request.
    private record ClickResult(Customer customer, JsonNode body) {

        String text(String field) {
            return body.path(field).asString("");
        }

        String outcome() {
            return text("outcome") + text("code");
        }
    }
}
