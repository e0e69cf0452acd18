package com.winemall.coupon;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CampaignId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.coupon.claim.Claim;
import com.winemall.coupon.claim.ClaimOutcome;
import com.winemall.coupon.claim.ClaimService;
import com.winemall.starter.IdGenerator;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.StreamSupport;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.RedisConnectionFailureException;
import tools.jackson.databind.JsonNode;

/// Customers, campaigns and audits for tests of the running service.
@TestComponent
public class Mall {

    private static final int CLAIM_ATTEMPTS = 4;

    private static final String CAMPAIGNS = "/api/coupon-campaigns";

    private final Environment environment;
    private final IdGenerator ids;
    private final TestClock clock;

    Mall(Environment environment, IdGenerator ids, TestClock clock) {
        this.environment = environment;
        this.ids = ids;
        this.clock = clock;
    }

    public Api api() {
        return new Api(
                environment.getRequiredProperty("local.server.port", Integer.class), Map.of());
    }

    public Api admin() {
        return api().asAdmin(aCustomer());
    }

    public CustomerId aCustomer() {
        return new CustomerId(ids.next());
    }

    public OrderId anOrder() {
        return new OrderId(ids.next());
    }

    /// An open campaign of 1,000 won off any order.
    public CampaignId campaignOf(int coupons) {
        return campaign(coupons, "{\"type\":\"AMOUNT\",\"value\":1000}", 0, Duration.ofHours(1));
    }

    public CampaignId campaign(int coupons, String discount, long minimum, Duration openFor) {
        var created =
                admin().post(
                                CAMPAIGNS,
                                """
                                {"name":"Spring","discount":%s,"minimumSubtotal":%d,"quantity":%d,
                                 "validUntil":"%s"}
                                """
                                        .formatted(
                                                discount,
                                                minimum,
                                                coupons,
                                                clock.instant().plus(openFor)));
        assertThat(created.status()).isEqualTo(201);
        return new CampaignId(UUID.fromString(created.text("id")));
    }

    public Api.Response claim(CampaignId campaign, CustomerId customer) {
        return api().as(customer).post(claims(campaign));
    }

    public Api.Response claimOf(CampaignId campaign, CustomerId customer) {
        return api().as(customer).get(claims(campaign) + "/me");
    }

    public Api.Response leaveWaitlist(CampaignId campaign, CustomerId customer) {
        return api().as(customer).delete(claims(campaign) + "/me");
    }

    /// Claims a coupon that is available.
    public PromoCode couponOf(CampaignId campaign, CustomerId customer) {
        var response = claim(campaign, customer);
        assertThat(response.text("outcome")).isEqualTo("ASSIGNED");
        return new PromoCode(response.text("couponCode"));
    }

    public Api.Response issue(CampaignId campaign, int quantity) {
        return admin().post(path(campaign) + "/issues", "{\"quantity\":%d}".formatted(quantity));
    }

    public Api.Response returnCoupon(PromoCode code, CustomerId customer) {
        return api().as(customer).delete("/api/coupons/" + code);
    }

    public JsonNode getCampaign(CampaignId campaign) {
        return api().get(path(campaign)).body();
    }

    public static String path(CampaignId campaign) {
        return CAMPAIGNS + "/" + campaign;
    }

    public static String claims(CampaignId campaign) {
        return path(campaign) + "/claims";
    }

    /// The names of broken invariants.
    public List<String> broken() {
        return StreamSupport.stream(admin().get("/audit/checks").body().spliterator(), false)
                .filter(check -> !check.path("holds").asBoolean())
                .map(check ->
                        check.path("ruleId").asString() + ": " + check.path("detail").asString())
                .toList();
    }

    /// Claims without HTTP, and retries the claim until it is decided. Thousands of single claims
    /// can keep Redis busy beyond its timeout. A page then gets a 503, and retries its claim, too.
    public static ClaimOutcome decided(
            ClaimService claims, CampaignId campaign, CustomerId customer) {
        var claim = List.of(new Claim(customer, null, null));
        int failures = 0;
        while (true) {
            try {
                var outcome = claims.claim(campaign, claim).getFirst();
                if (!(outcome instanceof ClaimOutcome.Retry(var after, _))) {
                    return outcome;
                }
                LockSupport.parkNanos(after.toNanos());
            } catch (RedisConnectionFailureException e) {
                if (++failures == CLAIM_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }
}
