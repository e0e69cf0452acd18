package com.winemall.wholeshop;

import static com.winemall.wholeshop.OpenMall.OUT;
import static com.winemall.wholeshop.OpenMall.TIMEOUT;
import static com.winemall.wholeshop.OpenMall.eventually;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.local.client.Customer;
import com.winemall.local.client.CustomerFactory;
import com.winemall.local.client.MallClient.Answer;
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

/// Customers enter a sale and claim coupons, each with two requests, while parts are killed
/// (SIGKILL) and started again. Every confirmed admission has to be kept, no others may exist, and
/// the audits have to hold.
///
/// One case runs by default. `-Dmall.all=true` runs all of them, and `-Dmall.crowd=5000` sets the
/// number of customers.
@Tag("nightly")
class RushKillIT {

    private static final int CROWD = Integer.getInteger("mall.crowd", 600);
    private static final int CLICKS = 2;
    private static final int UNITS = CROWD / 3;
    private static final int COUPONS = CROWD / 2;
    private static final int ANSWERS_BEFORE_THE_BLOW = CROWD / 6;
    private static final int AT_ONCE = 128;
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(200);

    @RegisterExtension private static final OpenMall MALL = new OpenMall();

    /// What is killed.
    enum Blow {
        ORDER_SERVICE,
        COUPON_SERVICE,
        REDIS,
        /// Redis is started again without its data.
        REDIS_FOR_GOOD;

        void strike() {
            var part = MALL.part(victim());
            part.kill();
            if (this == REDIS_FOR_GOOD) {
                forget("redis");
            }
            MALL.starting().start(List.of(part));
        }

        private String victim() {
            return switch (this) {
                case ORDER_SERVICE -> "order-service";
                case COUPON_SERVICE -> "coupon-service";
                case REDIS, REDIS_FOR_GOOD -> "redis";
            };
        }
    }

    static Stream<Blow> blows() {
        if (!MALL.parts().areSeparate()) {
            return Stream.of(Blow.ORDER_SERVICE);
        }
        return Boolean.getBoolean("mall.all")
                ? Stream.of(Blow.values())
                : Stream.of(Blow.REDIS_FOR_GOOD);
    }

    @ParameterizedTest
    @MethodSource("blows")
    void confirmed_admissions_survive_the_kill_of_any_part(Blow blow) throws InterruptedException {
        var customers = CustomerFactory.make(CROWD, MALL.admin());
        var offers = new OfferClient(MALL.client(), MALL.admin());
        var wine = offers.wine("Flash sale", UNITS);
        var sale = "/api/sales/" + offers.release("Flash sale", wine, UNITS, Map.of("hasWaitlist", true));
        var campaign = "/api/coupon-campaigns/" + offers.campaign("Flash sale", COUPONS);
        var answers = new CountDownLatch(ANSWERS_BEFORE_THE_BLOW);
        var entries = new Clicks(sale + "/entries", answers);
        var claims = new Clicks(campaign + "/claims", answers);

        long began = System.nanoTime();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                entries.begin(customers, threads);
                claims.begin(customers, threads);
                assertThat(answers.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)).isTrue();
                int answered = entries.told.size() + claims.told.size();
                blow.strike();
                OUT.println(blow + " after " + answered + " responses");
                await().atMost(TIMEOUT).until(() -> entries.areOver() && claims.areOver());
            } finally {
                threads.shutdownNow();
            }
        }
        OUT.println(
                "%s: %d clicks completed in %.1f s; sale %s, campaign %s"
                        .formatted(
                                blow,
                                entries.told.size() + claims.told.size(),
                                (System.nanoTime() - began) / 1e9,
                                entries.counts(),
                                claims.counts()));

        theEntriesAreTrue(sale, entries);
        theClaimsAreTrue(campaign, claims);
        MALL.auditHolds();
    }

    private static void theEntriesAreTrue(String sale, Clicks entries) {
        var me = sale + "/entries/me";
        var admitted = entries.thoseWith("orderId");
        assertThat(admitted).hasSize(UNITS);
        assertThat(admitted.values().stream().map(told -> number(me, told)).sorted())
                .containsExactlyElementsOf(oneTo(UNITS));
        eventually()
                .untilAsserted(
                        () -> assertThat(admitted.values()).allSatisfy(RushKillIT::hasItsOrder));
        theRestWaits(entries, admitted, me);
        driftIsNone(sale);
    }

    private static void theClaimsAreTrue(String campaign, Clicks claims) {
        var me = campaign + "/claims/me";
        var assigned = claims.thoseWith("couponCode");
        assertThat(assigned).hasSize(COUPONS);
        assertThat(assigned.values().stream().map(told -> told.text("couponCode")).distinct())
                .hasSize(COUPONS);
        assertThat(assigned.values())
                .allSatisfy(told ->
                        assertThat(get(me, told.customer()).get("couponCode"))
                                .isEqualTo(told.body().get("couponCode")));
        theRestWaits(claims, assigned, me);
        driftIsNone(campaign);
    }

    /// The other customers are waitlisted, without gaps in the positions.
    private static void theRestWaits(Clicks clicks, Map<String, Told> served, String me) {
        var waiting =
                clicks.told.stream()
                        .filter(told -> !served.containsKey(told.customer().id()))
                        .collect(toMap(told -> told.customer().id(), told -> told, (_, it) -> it))
                        .values();
        assertThat(waiting).hasSize(CROWD - served.size());
        assertThat(waiting).allMatch(told -> told.text("outcome").equals("WAITLISTED"));
        assertThat(
                        waiting.stream()
                                .map(told -> get(me, told.customer()).get("position").asLong())
                                .sorted())
                .containsExactlyElementsOf(oneTo(waiting.size()));
    }

    /// The customer's number, which has to be the same in all responses.
    private static long number(String me, Told told) {
        long number = get(me, told.customer()).get("number").asLong();
        if (told.text("outcome").equals("ADMITTED")) {
            assertThat(told.body().get("number").asLong()).isEqualTo(number);
        }
        return number;
    }

    private static void hasItsOrder(Told told) {
        var orders = get("/api/orders?size=100", told.customer()).get("content");
        assertThat(orders).hasSize(1);
        assertThat(orders.get(0).get("id").asString()).isEqualTo(told.text("orderId"));
        assertThat(orders.get(0).get("status").asString()).isEqualTo("NOTPAYED");
    }

    private static void driftIsNone(String pool) {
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

    private static void forget(String server) {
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
        private final CountDownLatch answers;
        private final Semaphore turns = new Semaphore(AT_ONCE);
        private final Queue<Told> told = new ConcurrentLinkedQueue<>();

        /// @param answers a latch that counts down on each response
        Clicks(String path, CountDownLatch answers) {
            this.path = path;
            this.answers = answers;
        }

        void begin(List<Customer> customers, ExecutorService threads) {
            for (var customer : customers) {
                for (int click = 0; click < CLICKS; click++) {
                    threads.execute(() -> click(customer));
                }
            }
        }

        boolean areOver() {
            return told.size() == CROWD * CLICKS;
        }

        /// Number of responses by outcome.
        Map<String, Long> counts() {
            return told.stream().collect(groupingBy(Told::answer, TreeMap::new, counting()));
        }

        /// The responses that contain this field, by customer id. All responses to one customer must
        /// agree.
        Map<String, Told> thoseWith(String field) {
            Map<String, Told> each = new TreeMap<>();
            for (var it : told) {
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
            turns.acquireUninterruptibly();
            try {
                while (!Thread.currentThread().isInterrupted()) {
                    try {
                        var answer =
                                MALL.client().post(path, customer.accessToken(), Map.of(), key);
                        if (answer.status() < 300 || isThereAlready(answer)) {
                            told.add(new Told(customer, answer.body()));
                            answers.countDown();
                            return;
                        }
                        assertThat(answer.status()).as(answer.toString()).isIn(500, 502, 503, 504);
                    } catch (UncheckedIOException e) {
                        OUT.println(e);
                    }
                    LockSupport.parkNanos(BETWEEN_TRIES.toNanos());
                }
            } finally {
                turns.release();
            }
        }
    }

    /// The customer's other request was already accepted.
    private static boolean isThereAlready(Answer answer) {
        return answer.body().path("code").asString("").equals("ALREADY_ENTERED");
    }

    /// The response to one request.
    private record Told(Customer customer, JsonNode body) {

        String text(String field) {
            return body.path(field).asString("");
        }

        String answer() {
            return text("outcome") + text("code");
        }
    }
}
