package com.winemall.coupon.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.audit.order.OrderTrace;
import com.winemall.coupon.CouponServiceTest;
import com.winemall.coupon.Mall;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

@CouponServiceTest
class AuditIT {

    private final Mall mall;
    private final JdbcClient jdbc;

    AuditIT(Mall mall, JdbcClient jdbc) {
        this.mall = mall;
        this.jdbc = jdbc;
    }

    @Test
    void every_check_has_a_name_and_holds() {
        var checks = mall.admin().get("/audit/checks");

        assertThat(checks.status()).isEqualTo(200);
        assertThat(checks.body()).hasSize(7);
        assertThat(checks.body())
                .allSatisfy(check -> {
                    assertThat(check.path("name").asString()).isNotBlank();
                    assertThat(check.path("detail").asString()).isEmpty();
                    assertThat(check.path("holds").asBoolean()).isTrue();
                });
    }

    @Test
    void a_campaign_that_miscounts_is_found() {
        var campaign = mall.campaignOf(2);
        mall.couponOf(campaign, mall.aCustomer());
        miscount(campaign.value(), 1, 3);

        var broken = mall.broken();

        miscount(campaign.value(), -1, -3);
        assertThat(broken)
                .containsExactly(
                        "CAMPAIGN_MATCHES_POOL: " + campaign.value() + " issued 5, its pool has 2",
                        "COUPONS_ARE_COUNTED: " + campaign.value() + " counts 2, has 1");
        assertThat(mall.broken()).isEmpty();
    }

    @Test
    void the_regular_run_checks_only_what_has_changed_or_is_suspect() {
        var order = mall.anOrder().value();
        jdbc.sql(
                        """
                        insert into redemption (order_id, coupon_code, state, discount, redeemed_at, updated_at)
                        values (:order, 'UNKNOWN', 'REDEEMED', 1, :at, :at)
                        """)
                .param("order", order)
                .param("at", OffsetDateTime.parse("2999-01-01T00:00:00Z"))
                .update();

        var changed = mall.admin().get("/audit/checks?since=2999-01-01T00:00:00Z").body();
        var unchanged = mall.admin().get("/audit/checks?since=2999-01-02T00:00:00Z&suspects=");
        var suspect =
                mall.admin()
                        .get("/audit/checks?since=2999-01-02T00:00:00Z&suspects=" + order)
                        .body();
        var facts = mall.admin().get("/audit/live-redemptions?ids=" + order).body();

        jdbc.sql("delete from redemption where order_id = :order").param("order", order).update();
        assertThat(changed.toString()).contains(order + " uses UNKNOWN");
        assertThat(changed.findValuesAsString("subject")).containsExactly(order.toString());
        assertThat(unchanged.status()).isEqualTo(200);
        assertThat(unchanged.body())
                .hasSameSizeAs(changed)
                .allMatch(check -> check.path("holds").asBoolean());
        assertThat(suspect).isEqualTo(changed);
        assertThat(facts.findValuesAsString("orderId")).containsExactly(order.toString());
    }

    @Test
    void a_coupon_that_vanishes_under_an_order_and_a_claim_is_found() {
        var campaign = mall.campaignOf(2);
        var code = mall.couponOf(campaign, mall.aCustomer()).value().replace("-", "");
        var order = mall.anOrder();
        jdbc.sql(
                        """
                        insert into redemption (order_id, coupon_code, state, discount, redeemed_at, updated_at)
                        values (:order, :code, 'REDEEMED', 1, now(), now())
                        """)
                .param("order", order.value())
                .param("code", code)
                .update();
        jdbc.sql("update coupon set state = 'RETURNED', returned_at = now() where code = :code")
                .param("code", code)
                .update();

        var broken = mall.broken();

        jdbc.sql("update coupon set state = 'ASSIGNED', returned_at = null where code = :code")
                .param("code", code)
                .update();
        assertThat(broken).hasSize(3);
        assertThat(mall.broken()).isEmpty();
    }

    @Test
    void an_order_is_traced_to_its_customer_and_coupon(@Autowired CouponRepairRepository repairs) {
        var customer = mall.aCustomer();
        var code = mall.couponOf(mall.campaignOf(1), customer).value().replace("-", "");
        var order = mall.anOrder().value();
        repairs.addRedemption(order, code, 1, Instant.EPOCH);

        assertThat(repairs.trace(order)).isEqualTo(new OrderTrace(customer, List.of(), code));
    }

    @Test
    void the_audit_is_for_administrators() {
        assertThat(mall.api().get("/audit/checks").problem()).isEqualTo("401 UNAUTHENTICATED");
        assertThat(mall.api().asService().get("/audit/checks").status()).isEqualTo(401);
        assertThat(mall.api().as(mall.aCustomer()).get("/audit/checks").problem())
                .isEqualTo("403 FORBIDDEN");
    }

    private void miscount(UUID campaign, int taken, int issued) {
        jdbc.sql("update pool_item set taken = taken + :taken where pool_id = :campaign")
                .param("taken", taken)
                .param("campaign", campaign)
                .update();
        jdbc.sql("update campaign set issued = issued + :issued where id = :campaign")
                .param("issued", issued)
                .param("campaign", campaign)
                .update();
    }
}
