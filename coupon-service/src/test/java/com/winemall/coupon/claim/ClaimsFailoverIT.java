package com.winemall.coupon.claim;

import static com.winemall.test.ReplicatedValkey.RECOVERY_MAX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.coupon.CouponServiceTest;
import com.winemall.coupon.Mall;
import com.winemall.test.ReplicatedValkey;
import com.winemall.test.ReplicatedValkey.Mode;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@DirtiesContext
@CouponServiceTest
@Tag("nightly")
@Tag("replicated")
@EnabledIf(ReplicatedValkey.INSTALLED)
class ClaimsFailoverIT {

    @AutoClose private static ReplicatedValkey valkey;

    @DynamicPropertySource
    static void start(DynamicPropertyRegistry registry) {
        valkey = ReplicatedValkey.start(Mode.ONE_ADDRESS);
        valkey.register(registry);
        // The other tests wait longer than the service does.
        registry.add("spring.data.redis.timeout", () -> "2s");
    }

    @Test
    void claims_get_503_until_they_reach_the_promoted_replica(@Autowired Mall mall) {
        failOver(mall, "demoted", valkey::swapRoles);
        failOver(mall, "silent", () -> valkey.silencePrimary("any"));

        assertThat(mall.broken()).isEmpty();
    }

    private static void failOver(Mall mall, String name, Runnable fault) {
        var campaign = mall.campaignOf(3);
        var anna = mall.aCustomer();
        var ben = mall.aCustomer();
        mall.couponOf(campaign, mall.aCustomer());
        valkey.detachReplica("any");
        var annas = mall.couponOf(campaign, anna);

        long start = System.nanoTime();
        fault.run();
        var bens =
                await().atMost(RECOVERY_MAX)
                        .pollDelay(Duration.ZERO)
                        .until(() -> mall.claim(campaign, ben), it -> it.status() != 503);

        System.out.printf(
                "%s primary: claims again after %.1f s%n", name, (System.nanoTime() - start) / 1e9);
        assertThat(bens.text("couponCode")).isNotNull().isNotEqualTo(annas.value());
        assertThat(mall.claim(campaign, anna).text("couponCode")).isEqualTo(annas.value());
        assertThat(mall.claim(campaign, mall.aCustomer()).body().path("position").asInt()).isOne();
    }
}
