package com.winemall.coupon.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.coupon.Api;
import com.winemall.coupon.CouponServiceTest;
import com.winemall.coupon.Mall;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/// Who may claim a coupon.
@CouponServiceTest
class ClaimAccessIT {

    private final Mall mall;
    private final TestClock clock;

    ClaimAccessIT(Mall mall, TestClock clock) {
        this.mall = mall;
        this.clock = clock;
    }

    @Test
    void an_address_has_to_be_confirmed_before_a_coupon_is_claimed() {
        var campaign = mall.campaignOf(1);
        var customer = mall.aCustomer();

        var rejected =
                mall.api()
                        .with("Authorization", "Bearer " + TestTokens.unconfirmed(customer))
                        .post(Mall.claims(campaign));

        assertThat(rejected.problem()).isEqualTo("403 EMAIL_NOT_CONFIRMED");
        assertThat(mall.getCampaign(campaign).path("remaining").asInt()).isEqualTo(1);
        assertThat(mall.claim(campaign, customer).status()).isEqualTo(201);
    }

    @Test
    void claims_in_a_batch_get_the_checks_and_the_responses_of_single_ones() {
        var campaign = mall.campaignOf(1);
        var first = mall.aCustomer();
        var claims =
                Stream.of(
                                TestTokens.unconfirmed(mall.aCustomer()),
                                TestTokens.customer(first),
                                "no token",
                                TestTokens.customer(mall.aCustomer()))
                        .map(token ->
                                Map.of("poolId", campaign.toString(), "token", token, "key", "k"))
                        .toList();
        var batch =
                JsonMapper.shared()
                        .writeValueAsString(Map.of("entries", claims, "backlog", List.of()));

        var replies =
                await().until(
                                () ->
                                        mall.api()
                                                .asService()
                                                .post("/batches/claims", batch)
                                                .body()
                                                .path("replies"),
                                it -> it.findValues("retryAfterMillis").isEmpty());

        assertThat(replies)
                .extracting(it -> it.at("/response/status").asInt())
                .containsExactly(403, 201, 401, 202);
        var repeated = mall.api().as(first).withKey("k").post(Mall.claims(campaign));
        assertThat(repeated.status()).isEqualTo(201);
        assertThat(repeated.body()).hasToString(replies.at("/1/response/body").asString());
        assertThat(
                        mall.api()
                                .asService()
                                .post("/batches/claims", batch)
                                .body()
                                .at("/replies/1/response/body"))
                .isEqualTo(replies.at("/1/response/body"));
    }

    @Test
    void a_persons_second_account_claims_coupons_of_later_campaigns_only() {
        var campaign = mall.campaignOf(1);
        var second = mall.aCustomer();
        var opening = clock.instant();

        assertThat(claim(campaign, second, opening.plusSeconds(60)).problem())
                .isEqualTo("403 INELIGIBLE");
        assertThat(claim(campaign, second, opening.minusSeconds(60)).status()).isEqualTo(201);
    }

    @Test
    void support_sees_who_has_a_coupon_and_who_waits_but_no_code() {
        var campaign = mall.campaignOf(1);
        var customers = List.of(mall.aCustomer(), mall.aCustomer(), mall.aCustomer());
        customers.forEach(customer -> mall.claim(campaign, customer));
        var support =
                mall.api()
                        .with(
                                "Authorization",
                                "Bearer " + TestTokens.staff(mall.aCustomer(), "SUPPORT"));

        var first = support.get("/api/customers/" + customers.getFirst() + "/claims").body();
        var last = support.get("/api/customers/" + customers.getLast() + "/claims").body();

        assertThat(first.get(0).propertyNames())
                .containsExactlyInAnyOrder("campaignId", "name", "validUntil", "revoked");
        assertThat(last.findValuesAsString("position")).containsExactly("2");
    }

    private Api.Response claim(CampaignId campaign, CustomerId account, Instant from) {
        return mall.api()
                .with("Authorization", "Bearer " + TestTokens.secondAccount(account, from))
                .post(Mall.claims(campaign));
    }
}
