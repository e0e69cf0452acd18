package com.winemall.shop.journeys;

import static com.winemall.shop.Shopper.atOnce;
import static com.winemall.shop.Stock.available;
import static com.winemall.shop.Wine.PRICE;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.shop.Shopper;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Coupons")
class CouponsIT extends Journey {

    private static final long DISCOUNT = 5_000;

    @Test
    void a_coupon_lowers_the_price_of_one_order_only() {
        var wine = merchant.addWine(3);
        var shopper = shop.newShopper();
        var coupon = couponOf(shopper, Map.of());

        shopper.order(wine, 1, coupon).pay();
        var second = shopper.order(wine, 1, coupon);

        assertThat(charged()).isEqualTo(PRICE - DISCOUNT);
        second.awaitReason("PROMO_CODE_REJECTED");
        merchant.awaitStock(wine, available(2));
    }

    @Test
    void a_rejected_coupon_releases_the_stock_of_its_order() {
        var wine = merchant.addWine(1);
        var shopper = shop.newShopper();
        var coupon = couponOf(shopper, Map.of("minimumSubtotal", 2 * PRICE));

        var order = shopper.order(wine, 1, coupon);

        order.awaitStatus("CANCELLED").awaitReason("PROMO_CODE_REJECTED");
        assertThat(merchant.stockOf(wine)).isEqualTo(available(1));
        shopper.awaitEmails("ORDER_CANCELED");
    }

    @Test
    void the_coupon_of_an_order_that_was_not_paid_can_be_used_again() {
        var wine = merchant.addWine(1);
        var shopper = shop.newShopper();
        var coupon = couponOf(shopper, Map.of());
        var unpaid = shopper.order(wine, 1, coupon);

        shop.advanceClockTo(unpaid.paymentDueAt());
        unpaid.awaitStatus("TIMEOUT");
        shopper.awaitEmails("ORDER_TIMED_OUT");
        shopper.order(wine, 1, coupon).pay();

        assertThat(charged()).isEqualTo(PRICE - DISCOUNT);
    }

    @Test
    void an_expired_order_gives_the_last_use_of_a_discount_code_to_another_customer() {
        var wine = merchant.addWine(2);
        var code = Map.of("promoCode", merchant.addDiscountCode(DISCOUNT, Map.of("usesMax", 1)));
        var first = shop.newShopper();
        var second = shop.newShopper();
        var unpaid = first.order(wine, 1, code).awaitStatus("NOTPAYED");
        second.order(wine, 1, code).awaitReason("PROMO_CODE_REJECTED");

        shop.advanceClockTo(unpaid.paymentDueAt());
        first.awaitEmails("ORDER_TIMED_OUT");
        second.order(wine, 1, code).pay();

        assertThat(charged()).isEqualTo(PRICE - DISCOUNT);
    }

    @Test
    void a_coupon_is_rejected_after_its_campaign_has_ended() {
        var wine = merchant.addWine(1);
        var shopper = shop.newShopper();
        var end = shop.now().plus(Duration.ofMinutes(10));
        var coupon = couponOf(shopper, Map.of("validUntil", end));

        shop.advanceClockTo(end);

        shopper.order(wine, 1, coupon).awaitReason("PROMO_CODE_REJECTED");
        merchant.awaitStock(wine, available(1));
    }

    @Test
    @Tag("slow")
    void of_30_customers_at_once_10_get_a_coupon_and_the_first_on_the_waitlist_gets_the_next() {
        var campaign = merchant.startCampaign(10, DISCOUNT, Map.of());
        var shoppers = shop.newShoppers(30);

        var claims = atOnce(shoppers, shopper -> shopper.claim(campaign));
        assertThat(claims).filteredOn(claim -> outcomeOf(claim).equals("ASSIGNED")).hasSize(10);
        var positions =
                claims.stream().map(claim -> claim.body().path("position").asInt(0)).toList();
        assertThat(positions)
                .filteredOn(position -> position > 0)
                .hasSize(20)
                .doesNotHaveDuplicates();

        merchant.post("/api/coupon-campaigns/" + campaign + "/issues", Map.of("quantity", 1));
        var first = shoppers.get(positions.indexOf(1));
        first.awaitEmails("COUPON_ARRIVED");
        assertThat(outcomeOf(first.claim(campaign))).isEqualTo("ASSIGNED");
        assertThat(outcomeOf(shoppers.get(positions.indexOf(2)).claim(campaign)))
                .isEqualTo("WAITLISTED");
    }

    @Test
    void a_customer_is_emailed_when_staff_revoke_a_coupon() {
        var campaign = merchant.startCampaign(1, DISCOUNT, Map.of());
        var shopper = shop.newShoppers(1).getFirst();
        shopper.claim(campaign).expect(201);

        merchant.post(
                "/api/coupon-campaigns/" + campaign + "/close",
                Map.of("reason", "Leaked", "revoke", true));

        shopper.awaitEmails("COUPON_REVOKED");
        assertThat(
                        shopper.login()
                                .get("/api/coupons")
                                .body()
                                .requiredAt("/content/0/revoked")
                                .asBoolean())
                .isTrue();
    }

    /// Claims a coupon of a new campaign, and returns it as a field of an order.
    private Map<String, String> couponOf(Shopper shopper, Map<String, ?> terms) {
        var claim = shopper.claim(merchant.startCampaign(1, DISCOUNT, terms)).expect(201);
        return Map.of("promoCode", claim.body().get("couponCode").asString());
    }
}
