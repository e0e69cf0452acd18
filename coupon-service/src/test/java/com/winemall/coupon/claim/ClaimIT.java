package com.winemall.coupon.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.coupon.CouponEvent;
import com.winemall.contracts.coupon.CouponEvent.CouponAssigned;
import com.winemall.contracts.coupon.CouponEvent.CouponWaitlisted;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.UserEvent;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.coupon.AllAtOnce;
import com.winemall.coupon.Api;
import com.winemall.coupon.CouponServiceTest;
import com.winemall.coupon.Mall;
import com.winemall.coupon.claim.ClaimOutcome.Claimed;
import com.winemall.coupon.code.NormalizedCode;
import com.winemall.firstcome.pool.Arrival;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.firstcome.reconciliation.PoolAuditor;
import com.winemall.firstcome.reconciliation.PoolService;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.starter.IdGenerator;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

@CouponServiceTest
class ClaimIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @AutoClose private static TestTopic<CouponEvent> events;

    private final Mall mall;
    private final PoolService pools;
    private final ClaimService claims;
    private final JdbcClient jdbc;
    private final PoolScriptClient scripts;
    private final TestClock clock;
    private final IdGenerator ids;

    ClaimIT(
            Mall mall,
            PoolService pools,
            ClaimService claims,
            JdbcClient jdbc,
            PoolScriptClient scripts,
            TestClock clock,
            IdGenerator ids) {
        this.mall = mall;
        this.pools = pools;
        this.claims = claims;
        this.jdbc = jdbc;
        this.scripts = scripts;
        this.clock = clock;
        this.ids = ids;
    }

    @BeforeAll
    static void listen() {
        events = TestTopic.open(Topics.COUPON_EVENTS);
    }

    @AfterEach
    void all_invariants_hold() {
        assertThat(mall.broken()).isEmpty();
    }

    @Test
    void claims_get_coupons_while_there_are_any_then_positions_on_the_waitlist() {
        var campaign = mall.campaignOf(1);
        var anna = mall.aCustomer();
        var ben = mall.aCustomer();

        var first = mall.claim(campaign, anna);
        var second = mall.claim(campaign, ben);

        assertThat(first.status()).isEqualTo(201);
        assertThat(first.location()).contains(Mall.claims(campaign) + "/me");
        assertThat(first.text("outcome")).isEqualTo("ASSIGNED");
        assertThat(first.text("couponCode"))
                .matches("([0-9A-HJKMNP-TV-Z]{4}-){3}[0-9A-HJKMNP-TV-Z]{4}");
        assertThat(first.body().has("position")).isFalse();
        assertThat(second.status()).isEqualTo(202);
        assertThat(second.body().toString())
                .isEqualTo("{\"outcome\":\"WAITLISTED\",\"position\":1}");
        assertThat(mall.getCampaign(campaign).path("remaining").asInt()).isZero();
        assertThat(mall.getCampaign(campaign).path("waiting").asInt()).isEqualTo(1);
    }

    @Test
    void a_retried_claim_gets_the_same_response() {
        var campaign = mall.campaignOf(1);
        var anna = mall.aCustomer();
        var ben = mall.aCustomer();
        var first = mall.claim(campaign, anna);
        var second = mall.claim(campaign, ben);

        var firstAgain = mall.claim(campaign, anna);
        var secondAgain = mall.claim(campaign, ben);

        assertThat(firstAgain.status()).isEqualTo(200);
        assertThat(firstAgain.body()).isEqualTo(first.body());
        assertThat(secondAgain.status()).isEqualTo(200);
        assertThat(secondAgain.body()).isEqualTo(second.body());
        assertThat(mall.claimOf(campaign, anna).body()).isEqualTo(first.body());
        assertThat(mall.claimOf(campaign, ben).body()).isEqualTo(second.body());
    }

    @Test
    void a_customer_leaves_the_waitlist_and_the_others_move_up() {
        var campaign = mall.campaignOf(1);
        var anna = mall.aCustomer();
        var ben = mall.aCustomer();
        var cleo = mall.aCustomer();
        var coupon = mall.couponOf(campaign, anna);
        mall.claim(campaign, ben);
        mall.claim(campaign, cleo);

        assertThat(mall.leaveWaitlist(campaign, ben).status()).isEqualTo(204);

        assertThat(mall.leaveWaitlist(campaign, ben).problem()).isEqualTo("404 NOT_WAITING");
        assertThat(mall.leaveWaitlist(campaign, anna).problem()).isEqualTo("404 NOT_WAITING");
        assertThat(mall.claimOf(campaign, ben).problem()).isEqualTo("404 CLAIM_NOT_FOUND");
        assertThat(mall.claimOf(campaign, cleo).body().path("position").asInt()).isEqualTo(1);
        assertThat(mall.returnCoupon(coupon, anna).status()).isEqualTo(204);
        await().untilAsserted(() ->
                assertThat(mall.claimOf(campaign, cleo).text("outcome")).isEqualTo("ASSIGNED"));
        assertThat(mall.getCampaign(campaign).path("waiting").asInt()).isZero();
    }

    @Test
    void a_deleted_account_loses_its_position_on_the_waitlist_and_the_others_move_up() {
        var campaign = mall.campaignOf(1);
        var anna = mall.aCustomer();
        var ben = mall.aCustomer();
        var cleo = mall.aCustomer();
        var coupon = mall.couponOf(campaign, anna);
        mall.claim(campaign, ben);
        mall.claim(campaign, cleo);

        try (TestTopic<UserEvent> users = TestTopic.open(Topics.USER_EVENTS)) {
            var deleted = new CustomerDeleted(ben, 2, clock.instant());
            users.send(deleted);
            users.send(deleted);
        }

        await().untilAsserted(() ->
                assertThat(mall.claimOf(campaign, cleo).body().path("position").asInt())
                        .isEqualTo(1));
        assertThat(mall.returnCoupon(coupon, anna).status()).isEqualTo(204);
        await().untilAsserted(() ->
                assertThat(mall.claimOf(campaign, cleo).text("outcome")).isEqualTo("ASSIGNED"));
        assertThat(mall.claimOf(campaign, ben).problem()).isEqualTo("404 CLAIM_NOT_FOUND");
    }

    @Test
    void a_claim_with_a_key_gets_the_stored_response() {
        var campaign = mall.campaignOf(1);
        var other = mall.campaignOf(1);
        var anna = mall.api().as(mall.aCustomer()).withKey(ids.next().toString());

        var first = anna.post(Mall.claims(campaign));
        var again = anna.post(Mall.claims(campaign));

        assertThat(first.status()).isEqualTo(201);
        assertThat(again).isEqualTo(first);
        assertThat(anna.post(Mall.claims(other)).problem()).isEqualTo("422 IDEMPOTENCY_KEY_REUSED");
        assertThat(mall.getCampaign(other).path("remaining").asInt()).isEqualTo(1);
    }

    @Test
    void an_administrator_resumes_a_campaign_that_was_paused_for_drift() {
        var campaign = mall.campaignOf(1);
        var resume = "/api/coupon-campaigns/" + campaign + "/resume";
        pools.pause(campaign.value(), PoolAuditor.DRIFT);
        assertThat(mall.claim(campaign, mall.aCustomer()).problem())
                .isEqualTo("409 CAMPAIGN_NOT_OPEN");

        assertThat(mall.api().as(mall.aCustomer()).post(resume).problem())
                .isEqualTo("403 FORBIDDEN");
        assertThat(mall.admin().post(resume).status()).isEqualTo(200);

        assertThat(mall.claim(campaign, mall.aCustomer()).status()).isEqualTo(201);
    }

    @Test
    void claims_and_positions_are_published() {
        var start = clock.instant();
        var campaign = mall.campaignOf(1);
        var anna = mall.aCustomer();
        var ben = mall.aCustomer();
        var code = mall.couponOf(campaign, anna);
        mall.claim(campaign, ben);

        mall.returnCoupon(code, anna);

        var published = events.await(3, event -> event.campaignId().equals(campaign));
        var until = Instant.parse(mall.getCampaign(campaign).path("validUntil").asString());
        assertThat(published)
                .extracting("at", Instant.class)
                .allSatisfy(at -> assertThat(at).isBetween(start, clock.instant()));
        assertThat(published)
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("at")
                .containsExactlyInAnyOrder(
                        new CouponAssigned(
                                campaign, anna, 2L << 24, code, "Spring", false, until, start),
                        new CouponWaitlisted(campaign, ben, (3L << 24) - 1, 1, "Spring", start),
                        new CouponAssigned(
                                campaign,
                                ben,
                                3L << 24,
                                codeOf(campaign, ben),
                                "Spring",
                                true,
                                until,
                                start));
        assertThat(
                        events.records().stream()
                                .filter(record -> record.key().equals(anna.toString()))
                                .map(record -> TestTopic.header(record, "ce_id")))
                .containsExactly(campaign + "/" + anna + "/" + (2L << 24));
    }

    @Test
    void waitlisted_customers_are_notified_of_new_positions() {
        var campaign = mall.campaignOf(1);
        var anna = mall.aCustomer();
        var code = mall.couponOf(campaign, anna);
        mall.claim(campaign, mall.aCustomer());
        var cleo = mall.aCustomer();
        mall.claim(campaign, cleo);

        mall.returnCoupon(code, anna);

        SortedMap<Long, Long> positions = new TreeMap<>();
        await().atMost(TIMEOUT)
                .pollInSameThread()
                .untilAsserted(() -> {
                    clock.advance(Duration.ofSeconds(1));
                    for (var event : events.messages()) {
                        if (event instanceof CouponWaitlisted waitlisted
                                && waitlisted.customerId().equals(cleo)) {
                            positions.put(waitlisted.version(), waitlisted.position());
                        }
                    }
                    assertThat(positions.values()).containsExactly(2L, 1L);
                });
    }

    @Test
    @Tag("nightly")
    void three_thousand_customers_who_claim_twice_are_served_in_order_of_arrival() {
        var campaign = mall.campaignOf(500);
        var customers = customers(3_000);
        var twice = Stream.concat(customers.stream(), customers.stream()).toList();

        var outcomes = AllAtOnce.run(twice, one -> Mall.decided(claims, campaign, one));

        // A customer who was asked to try again may get the response to a duplicate claim twice.
        var first = claimed(outcomes, false);
        var repeated = claimed(outcomes, true);
        assertThat(first).doesNotHaveDuplicates().hasSize(6_000 - repeated.size());
        var accepted = Stream.concat(first.stream(), repeated.stream()).distinct().toList();
        assertThat(accepted).hasSize(3_000);
        assertThat(accepted.stream().filter(ClaimIT::isAssigned).distinct()).hasSize(500);
        assertThat(positions(accepted)).containsExactlyInAnyOrderElementsOf(oneTo(2_500));
        assertThat(counts(campaign)).isEqualTo(List.of(500L, 0L, 2_500L));
        var totals = mall.api().get(Mall.path(campaign) + "/statistics").body().path("totals");
        assertThat(totals.path("admitted").asInt()).isEqualTo(500);
        assertThat(totals.path("waiting").asInt()).isEqualTo(2_500);
        assertThat(totals.path("duplicates").asInt()).isGreaterThanOrEqualTo(3_000);
        assertThat(totals.path("requests").asInt()).isGreaterThanOrEqualTo(6_000);
        var waitlist = waitlistByTicket(campaign);
        assertThat(positions(waitlist.stream().map(one -> findClaim(campaign, one)).toList()))
                .containsExactlyElementsOf(oneTo(2_500));
        var had = codes(campaign);
        assertThat(had.values()).doesNotHaveDuplicates().hasSize(500);
        for (int i = 0; i < twice.size(); i++) {
            if (outcomes.get(i) instanceof Claimed(var claim, var replayed) && replayed) {
                assertThat(findClaim(campaign, twice.get(i))).isEqualTo(claim);
            }
        }

        assertThat(mall.issue(campaign, 200).status()).isEqualTo(202);

        await().atMost(TIMEOUT).until(() -> counts(campaign), List.of(700L, 0L, 2_300L)::equals);
        var returning = List.copyOf(had.keySet()).subList(0, 100);
        var given =
                AllAtOnce.run(
                        returning, one -> mall.returnCoupon(had.get(one).readable(), one).status());

        assertThat(given).containsOnly(204);
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(waitlistByTicket(campaign))
                                .isEqualTo(waitlist.subList(300, 2_500)));
        assertThat(counts(campaign)).isEqualTo(List.of(700L, 0L, 2_200L));
        var has = codes(campaign);
        assertThat(waitlist.subList(0, 300)).allMatch(has::containsKey);
        assertThat(has).doesNotContainKeys(returning.toArray(CustomerId[]::new));
        assertThat(waitlist.subList(0, 300).stream().map(has::get))
                .doesNotHaveDuplicates()
                .doesNotContainAnyElementsOf(had.values());
        assertThat(positions(List.of(findClaim(campaign, waitlist.get(300))))).containsExactly(1L);
        assertThat(
                        events
                                .await(
                                        800,
                                        event ->
                                                event instanceof CouponAssigned
                                                        && event.campaignId().equals(campaign))
                                .stream()
                                .map(CouponAssigned.class::cast)
                                .filter(CouponAssigned::fromWaitlist)
                                .collect(
                                        Collectors.toMap(
                                                CouponAssigned::customerId,
                                                CouponAssigned::couponCode)))
                .isEqualTo(
                        waitlist.subList(0, 300).stream()
                                .collect(
                                        Collectors.toMap(
                                                one -> one, one -> has.get(one).readable())));
    }

    @Test
    void a_customer_who_claims_many_times_at_once_gets_one_coupon() {
        var campaign = mall.campaignOf(100);
        var anna = mall.aCustomer();

        var responses = AllAtOnce.run(50, _ -> mall.claim(campaign, anna));

        assertThat(responses.stream().filter(response -> response.status() == 201)).hasSize(1);
        assertThat(responses.stream().filter(response -> response.status() == 200)).hasSize(49);
        assertThat(responses.stream().map(response -> response.text("couponCode")).distinct())
                .hasSize(1);
        assertThat(mall.getCampaign(campaign).path("remaining").asInt()).isEqualTo(99);
    }

    @Test
    void concurrent_claims_get_no_more_than_the_quantity_and_no_position_twice() {
        var campaign = mall.campaignOf(100);
        var other = mall.campaignOf(100);
        var customers = customers(300);

        var accepted =
                AllAtOnce.run(4, seed -> claimAll(shuffled(customers, seed), campaign, other))
                        .stream()
                        .flatMap(List::stream)
                        .toList();

        assertThat(accepted).hasSize(600);
        assertThat(accepted.stream().filter(ClaimIT::isAssigned).distinct()).hasSize(200);
        assertThat(positions(accepted))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(oneTo(200).stream(), oneTo(200).stream()).toList());
    }

    @Test
    void a_claim_that_a_crashed_instance_did_not_store_is_stored_by_another() {
        var campaign = mall.campaignOf(1);
        var anna = mall.aCustomer();
        var ben = mall.aCustomer();
        await().until(() -> decidedByADeadInstance(campaign, anna).equals("ADMITTED"));
        assertThat(decidedByADeadInstance(campaign, ben)).isEqualTo("JOINED");

        await().atMost(TIMEOUT).until(() -> isWritten(campaign, anna) && isWritten(campaign, ben));
        assertThat(mall.claim(campaign, anna).status()).isEqualTo(200);
        assertThat(mall.claim(campaign, ben).status()).isEqualTo(200);

        assertThat(codes(campaign)).containsOnlyKeys(anna);
        assertThat(positionOf(campaign, ben)).isEqualTo(1);
        assertThat(events.await(2, event -> event.campaignId().equals(campaign)))
                .extracting(CouponEvent::customerId)
                .containsExactlyInAnyOrder(anna, ben);
    }

    @Test
    void a_returned_coupon_goes_to_the_first_on_the_waitlist_with_a_new_code() {
        var campaign = mall.campaignOf(1);
        var anna = mall.aCustomer();
        var ben = mall.aCustomer();
        var cleo = mall.aCustomer();
        var code = mall.couponOf(campaign, anna);
        mall.claim(campaign, ben);
        mall.claim(campaign, cleo);

        assertThat(mall.returnCoupon(code, anna).status()).isEqualTo(204);

        await().until(() -> codeOf(campaign, ben) != null);
        assertThat(codeOf(campaign, ben)).isNotEqualTo(code);
        assertThat(positionOf(campaign, cleo)).isEqualTo(1);
        assertThat(mall.claimOf(campaign, anna).problem()).isEqualTo("404 CLAIM_NOT_FOUND");
        assertThat(mall.returnCoupon(code, anna).problem()).isEqualTo("404 COUPON_NOT_FOUND");
        assertThat(mall.claim(campaign, anna).body().path("position").asInt()).isEqualTo(2);
    }

    @Test
    void a_coupon_returned_without_a_waitlist_goes_to_the_next_customer() {
        var campaign = mall.campaignOf(1);
        var anna = mall.aCustomer();
        var code = mall.couponOf(campaign, anna);

        var input = code.value().toLowerCase(Locale.ROOT).replace("-", " ");
        var response = mall.api().as(anna).delete("/api/coupons/" + Api.encoded(input));

        assertThat(response.status()).isEqualTo(204);
        var again = mall.claim(campaign, anna);
        assertThat(again.status()).isEqualTo(201);
        assertThat(again.text("couponCode")).isNotEqualTo(code.value());
    }

    @Test
    void a_coupon_returned_many_times_at_once_is_returned_once() {
        var campaign = mall.campaignOf(1);
        var anna = mall.aCustomer();
        var waitlist = customers(3);
        var code = mall.couponOf(campaign, anna);
        waitlist.forEach(one -> mall.claim(campaign, one));

        var responses = AllAtOnce.run(10, _ -> mall.returnCoupon(code, anna));

        assertThat(responses.stream().filter(response -> response.status() == 204)).hasSize(1);
        assertThat(responses.stream().filter(response -> response.status() == 404)).hasSize(9);
        await().until(() -> mall.getCampaign(campaign).path("waiting").asInt() == 2);
    }

    @Test
    void the_coupon_of_another_customer_cannot_be_returned() {
        var campaign = mall.campaignOf(1);
        var anna = mall.aCustomer();
        var code = mall.couponOf(campaign, anna);

        assertThat(mall.returnCoupon(code, mall.aCustomer()).problem())
                .isEqualTo("404 COUPON_NOT_FOUND");
        assertThat(mall.returnCoupon(new PromoCode("0000-0000-0000-0000"), anna).problem())
                .isEqualTo("404 COUPON_NOT_FOUND");
        assertThat(mall.returnCoupon(new PromoCode("SPRING"), anna).problem())
                .isEqualTo("404 COUPON_NOT_FOUND");
        assertThat(mall.api().delete("/api/coupons/" + code).problem())
                .isEqualTo("401 UNAUTHENTICATED");
        assertThat(codeOf(campaign, anna)).isEqualTo(code);
    }

    @Test
    void claims_need_a_user_and_an_existing_campaign() {
        var campaign = mall.campaignOf(1);
        var unknown = new CampaignId(ids.next());
        var anna = mall.aCustomer();

        assertThat(mall.api().post(Mall.claims(campaign)).problem())
                .isEqualTo("401 UNAUTHENTICATED");
        assertThat(mall.claim(unknown, anna).problem()).isEqualTo("404 CAMPAIGN_NOT_FOUND");
        assertThat(mall.claimOf(unknown, anna).problem()).isEqualTo("404 CAMPAIGN_NOT_FOUND");
        assertThat(mall.claimOf(campaign, anna).problem()).isEqualTo("404 CLAIM_NOT_FOUND");
        assertThat(mall.api().as(anna).post("/api/coupon-campaigns/spring/claims").problem())
                .isEqualTo("400 INVALID_REQUEST");
    }

    @Test
    void guessing_codes_is_rejected_until_the_period_is_over() {
        var campaign = mall.campaignOf(1);
        var anna = mall.aCustomer();
        var code = mall.couponOf(campaign, anna);
        var guess = new PromoCode("0000-0000-0000-0000");
        var start = clock.instant();

        for (int i = 0; i < 10; i++) {
            assertThat(mall.returnCoupon(guess, anna).problem()).isEqualTo("404 COUPON_NOT_FOUND");
        }

        var rejected = mall.returnCoupon(guess, anna);
        assertThat(rejected.problem()).isEqualTo("429 TOO_MANY_REQUESTS");
        long passed = Duration.between(start, clock.instant()).toSeconds();
        assertThat(rejected.retryAfter().map(Long::valueOf).orElseThrow())
                .isBetween(599 - passed, 600L);
        assertThat(mall.returnCoupon(code, anna).problem()).isEqualTo("429 TOO_MANY_REQUESTS");
        assertThat(mall.returnCoupon(guess, mall.aCustomer()).problem())
                .isEqualTo("404 COUPON_NOT_FOUND");
        clock.advance(Duration.ofMinutes(10));
        assertThat(mall.returnCoupon(code, anna).status()).isEqualTo(204);
    }

    @Test
    void many_accounts_behind_one_address_share_a_limit() {
        var firstAddress = mall.api().with("X-Forwarded-For", "198.51.100.7");
        var secondAddress = mall.api().with("X-Forwarded-For", "198.51.100.8");
        for (int i = 0; i < 100; i++) {
            assertThat(firstAddress.as(mall.aCustomer()).delete("/api/coupons/GUESS").status())
                    .isEqualTo(404);
        }

        assertThat(firstAddress.as(mall.aCustomer()).delete("/api/coupons/GUESS").status())
                .isEqualTo(429);
        assertThat(secondAddress.as(mall.aCustomer()).delete("/api/coupons/GUESS").status())
                .isEqualTo(404);
    }

    @Test
    @Tag("nightly")
    void a_campaign_opens_by_the_clock_of_redis() {
        var begins = clock.instant().plusSeconds(60);
        var created =
                mall.admin()
                        .post(
                                "/api/coupon-campaigns",
                                """
                                {"name":"Soon","discount":{"type":"AMOUNT","value":1},
                                 "quantity":5,"validFrom":"%s","validUntil":"%s"}
                                """
                                        .formatted(begins, clock.instant().plusSeconds(600)));
        var campaign = new CampaignId(UUID.fromString(created.text("id")));
        var anna = mall.aCustomer();

        assertThat(mall.claim(campaign, anna).problem()).isEqualTo("409 CAMPAIGN_NOT_OPEN");

        clock.advanceTo(begins);

        assertThat(mall.claim(campaign, anna).status()).isEqualTo(201);
    }

    @Test
    void after_the_campaign_there_are_no_coupons_and_no_waitlist() {
        var campaign =
                mall.campaign(1, "{\"type\":\"AMOUNT\",\"value\":1}", 0, Duration.ofMinutes(1));
        var anna = mall.aCustomer();
        var ben = mall.aCustomer();
        var code = mall.couponOf(campaign, anna);
        mall.claim(campaign, ben);
        clock.advance(Duration.ofMinutes(1));

        await().atMost(TIMEOUT)
                .until(() -> mall.claimOf(campaign, ben).problem(), "404 CLAIM_NOT_FOUND"::equals);
        assertThat(mall.claim(campaign, mall.aCustomer()).problem())
                .isEqualTo("409 CAMPAIGN_NOT_OPEN");
        assertThat(mall.claim(campaign, anna).problem()).isEqualTo("409 CAMPAIGN_NOT_OPEN");
        assertThat(codeOf(campaign, anna)).isEqualTo(code);
        assertThat(mall.returnCoupon(code, anna).status()).isEqualTo(204);
        assertThat(codes(campaign)).isEmpty();
    }

    @Test
    void customers_see_their_own_coupons() {
        var anna = mall.aCustomer();
        var first =
                mall.campaign(
                        5,
                        "{\"type\":\"PERCENT\",\"value\":10,\"max\":500}",
                        2_000,
                        Duration.ofHours(1));
        var second = mall.campaignOf(5);
        var firstCode = mall.couponOf(first, anna);
        mall.couponOf(second, anna);
        mall.couponOf(second, mall.aCustomer());

        var ownCoupons = mall.api().as(anna).get("/api/coupons").body();
        var last = mall.api().as(anna).get("/api/coupons?page=1&size=1").body();

        assertThat(ownCoupons.path("page").path("totalElements").asInt()).isEqualTo(2);
        assertThat(ownCoupons.path("content").path(0).path("campaignId").asString())
                .isEqualTo(second.toString());
        assertThat(last.path("content").path(0).toString())
                .isEqualTo(
                        """
                        {"code":"%s","campaignId":"%s",\
                        "discount":{"type":"PERCENT","value":10,"max":500},\
                        "minimumSubtotal":2000,"used":false,"validUntil":"%s",\
                        "terms":{"percent":10,"max":500,"wines":{"types":[],"productIds":[]},"fullPriceOnly":false},\
                        "revoked":false}\
                        """
                                .formatted(
                                        firstCode,
                                        first,
                                        mall.getCampaign(first).path("validUntil").asString()));
        assertThat(mall.api().get("/api/coupons").problem()).isEqualTo("401 UNAUTHENTICATED");
        mall.returnCoupon(firstCode, anna);
        assertThat(mall.api().as(anna).get("/api/coupons").body().path("content")).hasSize(1);
    }

    /// A claim that Redis has admitted and that a crashed instance has not stored.
    private String decidedByADeadInstance(CampaignId campaign, CustomerId customer) {
        var arrival =
                new Arrival(
                        customer.value(),
                        ids.next(),
                        null,
                        1,
                        false,
                        null,
                        null,
                        null,
                        Lottery.WINDOW_MIN);
        return scripts.enter(campaign.value(), List.of(arrival), null, UUID::toString, () -> "")
                .replies()
                .getFirst()
                .text(0);
    }

    private List<ClaimResponse> claimAll(
            List<CustomerId> customers, CampaignId campaign, CampaignId other) {
        return claimed(
                customers.stream()
                        .flatMap(one ->
                                Stream.of(
                                        Mall.decided(claims, other, one),
                                        Mall.decided(claims, campaign, one)))
                        .toList(),
                false);
    }

    /// @param again whether to return those that the customers had before
    private static List<ClaimResponse> claimed(List<ClaimOutcome> outcomes, boolean replayed) {
        assertThat(outcomes).hasOnlyElementsOfType(Claimed.class);
        return outcomes.stream()
                .map(Claimed.class::cast)
                .filter(outcome -> outcome.replayed() == replayed)
                .map(Claimed::claim)
                .toList();
    }

    private static boolean isAssigned(ClaimResponse claim) {
        return claim.outcome() == ClaimResponse.Outcome.ASSIGNED;
    }

    private static List<Long> positions(List<ClaimResponse> claims) {
        return claims.stream()
                .filter(claim -> !isAssigned(claim))
                .map(ClaimResponse::position)
                .toList();
    }

    private boolean isWritten(CampaignId campaign, CustomerId customer) {
        return claims.find(campaign, customer).orElse(null) instanceof Claimed;
    }

    private ClaimResponse findClaim(CampaignId campaign, CustomerId customer) {
        return claimed(List.of(claims.find(campaign, customer).orElseThrow()), true).getFirst();
    }

    /// Quantity, remaining and waiting.
    private List<Long> counts(CampaignId campaign) {
        var seen = mall.getCampaign(campaign);
        return Stream.of("quantity", "remaining", "waiting")
                .map(field -> seen.path(field).asLong())
                .toList();
    }

    private List<CustomerId> waitlistByTicket(CampaignId campaign) {
        return jdbc.sql(
                        """
                        select person
                        from admission
                        where pool_id = :campaign and state = 'WAITLISTED'
                        order by ticket
                        """)
                .param("campaign", campaign.value())
                .query((row, _) -> new CustomerId(row.getObject("person", UUID.class)))
                .list();
    }

    /// The assigned coupons.
    private Map<CustomerId, NormalizedCode> codes(CampaignId campaign) {
        Map<CustomerId, NormalizedCode> codes = new HashMap<>();
        jdbc.sql(
                        """
                        select customer_id, code
                        from coupon
                        where campaign_id = :campaign and state = 'ASSIGNED'
                        """)
                .param("campaign", campaign.value())
                .query(row -> {
                    codes.put(
                            new CustomerId(row.getObject("customer_id", UUID.class)),
                            new NormalizedCode(row.getString("code")));
                });
        return codes;
    }

    private static List<CustomerId> shuffled(List<CustomerId> customers, int seed) {
        var shuffled = new ArrayList<>(customers);
        Collections.shuffle(shuffled, new Random(seed));
        return shuffled;
    }

    private List<CustomerId> customers(int count) {
        return Stream.generate(mall::aCustomer).limit(count).toList();
    }

    private PromoCode codeOf(CampaignId campaign, CustomerId customer) {
        var code = mall.claimOf(campaign, customer).text("couponCode");
        return code == null ? null : new PromoCode(code);
    }

    private long positionOf(CampaignId campaign, CustomerId customer) {
        return mall.claimOf(campaign, customer).body().path("position").asLong();
    }

    private static List<Long> oneTo(long last) {
        return LongStream.rangeClosed(1, last).boxed().toList();
    }
}
