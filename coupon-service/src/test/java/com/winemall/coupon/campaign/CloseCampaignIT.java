package com.winemall.coupon.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.coupon.CouponCommand.ReturnCoupon;
import com.winemall.contracts.coupon.CouponEvent;
import com.winemall.contracts.coupon.CouponEvent.CouponRevoked;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.reply.CouponReply;
import com.winemall.contracts.reply.CouponReply.CouponRedeemed;
import com.winemall.contracts.reply.CouponReply.CouponRejected;
import com.winemall.contracts.topic.Topics;
import com.winemall.coupon.AllAtOnce;
import com.winemall.coupon.Api;
import com.winemall.coupon.Commands;
import com.winemall.coupon.CouponServiceTest;
import com.winemall.coupon.Mall;
import com.winemall.coupon.redemption.CouponCommandHandler;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@CouponServiceTest
class CloseCampaignIT {

    private static final String EVERYTHING_OFF = "{\"type\":\"PERCENT\",\"value\":100}";
    private static final String REVOKE = "{\"reason\":\"leaked\",\"revoke\":true}";

    private final Mall mall;
    private final CouponCommandHandler handler;
    private final TestClock clock;

    CloseCampaignIT(Mall mall, CouponCommandHandler handler, TestClock clock) {
        this.mall = mall;
        this.handler = handler;
        this.clock = clock;
    }

    @AfterEach
    void all_invariants_hold() {
        assertThat(mall.broken()).isEmpty();
    }

    @Test
    void closing_with_revoke_invalidates_all_coupons_that_no_order_uses() {
        var other = mall.campaignOf(1);
        var leaked = mall.campaign(100, EVERYTHING_OFF, 0, Duration.ofHours(1));
        var anna = mall.aCustomer();
        var ben = mall.aCustomer();
        var annas = mall.couponOf(leaked, anna);
        var bens = mall.couponOf(leaked, ben);
        var order = mall.anOrder();
        assertThat(redeem(order, anna, annas)).isInstanceOf(CouponRedeemed.class);

        var before = clock.instant();
        var closed = close(leaked, REVOKE);

        assertThat(closed.status()).isEqualTo(200);
        assertThat(Instant.parse(closed.text("closedAt"))).isBetween(before, clock.instant());
        assertThat(mall.claim(leaked, mall.aCustomer()).problem())
                .isEqualTo("409 CAMPAIGN_NOT_OPEN");
        assertThat(mall.issue(leaked, 1).problem()).isEqualTo("409 CAMPAIGN_NOT_OPEN");
        assertThat(redeem(mall.anOrder(), ben, bens)).isEqualTo(PromoCodeProblem.EXPIRED);
        assertThat(redeem(order, anna, annas)).as("again").isInstanceOf(CouponRedeemed.class);
        handler.handle(List.of(new ReturnCoupon(new CommandId("return"), order, annas)));
        assertThat(redeem(mall.anOrder(), anna, annas)).isEqualTo(PromoCodeProblem.EXPIRED);
        assertThat(redeem(mall.anOrder(), ben, mall.couponOf(other, ben)))
                .isInstanceOf(CouponRedeemed.class);
    }

    @Test
    void the_owners_of_unused_coupons_learn_that_they_are_revoked() {
        var campaign = mall.campaignOf(3);
        var anna = mall.aCustomer();
        var ben = mall.aCustomer();
        var cara = mall.aCustomer();
        redeem(mall.anOrder(), anna, mall.couponOf(campaign, anna));
        mall.couponOf(campaign, ben);
        mall.couponOf(campaign, cara);
        assertThat(isRevokedFor(ben)).isFalse();

        try (var events = TestTopic.open(Topics.COUPON_EVENTS)) {
            close(campaign, REVOKE);
            close(campaign, REVOKE);

            assertThat(
                            events.await(
                                    2,
                                    it ->
                                            it instanceof CouponRevoked
                                                    && it.campaignId().equals(campaign)))
                    .extracting(CouponEvent::customerId)
                    .containsExactlyInAnyOrder(ben, cara);
        }
        assertThat(isRevokedFor(ben)).isTrue();
    }

    @Test
    void a_coupon_that_expired_before_the_revocation_stays_expired() {
        var campaign = mall.campaign(1, EVERYTHING_OFF, 0, Duration.ofSeconds(60));
        var anna = mall.aCustomer();
        mall.couponOf(campaign, anna);
        clock.advance(Duration.ofSeconds(61));

        assertThat(close(campaign, REVOKE).status()).isEqualTo(200);

        assertThat(isRevokedFor(anna)).isFalse();
    }

    @Test
    void no_coupon_claimed_during_the_closing_can_be_used_afterwards() {
        var leaked = mall.campaign(50, EVERYTHING_OFF, 0, Duration.ofHours(1));
        var customers = Stream.generate(mall::aCustomer).limit(80).toList();

        AllAtOnce.run(
                81,
                i -> i == 40 ? close(leaked, REVOKE) : mall.claim(leaked, customers.get(i % 80)));

        for (var customer : customers) {
            assertThat(mall.claim(leaked, customer).status()).isEqualTo(409);
            var ownCoupons = mall.api().as(customer).get("/api/coupons").body().path("content");
            if (!ownCoupons.isEmpty()) {
                var code = new PromoCode(ownCoupons.path(0).path("code").asString());
                assertThat(redeem(mall.anOrder(), customer, code))
                        .isEqualTo(PromoCodeProblem.EXPIRED);
            }
        }
    }

    @Test
    void without_revoke_assigned_coupons_stay_valid_until_a_later_revoke() {
        var campaign = mall.campaignOf(2);
        var anna = mall.aCustomer();
        var code = mall.couponOf(campaign, anna);

        var closed = close(campaign, "{\"reason\":\"too many\"}");

        assertThat(mall.claim(campaign, mall.aCustomer()).problem())
                .isEqualTo("409 CAMPAIGN_NOT_OPEN");
        var order = mall.anOrder();
        assertThat(redeem(order, anna, code)).isInstanceOf(CouponRedeemed.class);
        handler.handle(List.of(new ReturnCoupon(new CommandId("return"), order, code)));
        var again = close(campaign, REVOKE);
        assertThat(again.text("closedAt")).isEqualTo(closed.text("closedAt"));
        assertThat(redeem(mall.anOrder(), anna, code)).isEqualTo(PromoCodeProblem.EXPIRED);
    }

    @Test
    void a_campaign_can_be_closed_before_it_begins() {
        var created =
                mall.admin()
                        .post(
                                "/api/coupon-campaigns",
                                """
                                {"name":"Later","discount":{"type":"AMOUNT","value":1},"quantity":1,
                                 "validFrom":"%s","validUntil":"%s"}
                                """
                                        .formatted(
                                                clock.instant().plusSeconds(60),
                                                clock.instant().plusSeconds(120)));
        var campaign = new CampaignId(UUID.fromString(created.text("id")));

        assertThat(close(campaign, REVOKE).status()).isEqualTo(200);

        clock.advance(Duration.ofSeconds(61));
        assertThat(mall.claim(campaign, mall.aCustomer()).problem())
                .isEqualTo("409 CAMPAIGN_NOT_OPEN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"reason\":\" \"}", "{\"reason\":\"a\\u0007\"}"})
    void closing_needs_a_reason(String body) {
        var campaign = mall.campaignOf(1);

        assertThat(close(campaign, body).invalidFields()).containsExactly("reason");

        assertThat(mall.claim(campaign, mall.aCustomer()).status()).isEqualTo(201);
    }

    @Test
    void only_administrators_close_campaigns() {
        var campaign = mall.campaignOf(1);
        var path = Mall.path(campaign) + "/close";

        assertThat(mall.api().as(mall.aCustomer()).post(path, REVOKE).problem())
                .isEqualTo("403 FORBIDDEN");
        assertThat(mall.api().post(path, REVOKE).problem()).isEqualTo("401 UNAUTHENTICATED");
        assertThat(close(new CampaignId(mall.anOrder().value()), REVOKE).problem())
                .isEqualTo("404 CAMPAIGN_NOT_FOUND");
    }

    private boolean isRevokedFor(CustomerId owner) {
        return mall.api()
                .as(owner)
                .get("/api/coupons")
                .body()
                .requiredAt("/content/0/revoked")
                .asBoolean();
    }

    private Api.Response close(CampaignId campaign, String body) {
        return mall.admin().post(Mall.path(campaign) + "/close", body);
    }

    /// @return the reply, or why the coupon was rejected
    private Object redeem(OrderId order, CustomerId customer, PromoCode code) {
        var command = Commands.redeem(order, customer, code, 5_000);
        CouponReply reply = handler.handle(List.of(command)).getFirst();
        return reply instanceof CouponRejected rejected ? rejected.problem() : reply;
    }
}
