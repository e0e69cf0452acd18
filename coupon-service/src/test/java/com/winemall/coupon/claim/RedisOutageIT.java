package com.winemall.coupon.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.coupon.CouponServiceTest;
import com.winemall.coupon.Mall;
import com.winemall.embedded.FreePorts;
import com.winemall.embedded.RedisServer;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/// Kills a Redis server that only this test uses, and starts it again with its data.
@DirtiesContext
@CouponServiceTest
class RedisOutageIT {

    private static final int PORT = FreePorts.next();

    @TempDir private static Path directory;
    private static RedisServer server;

    private final Mall mall;

    RedisOutageIT(Mall mall) {
        this.mall = mall;
    }

    @DynamicPropertySource
    static void redis(DynamicPropertyRegistry properties) {
        start();
        properties.add("spring.data.redis.url", () -> "redis://127.0.0.1:" + PORT);
    }

    @AfterAll
    static void end() {
        server.close();
    }

    @Test
    @Tag("nightly")
    void claims_are_rejected_while_redis_is_down_and_everything_else_works() {
        var campaign = mall.campaignOf(2);
        var anna = mall.aCustomer();
        var ben = mall.aCustomer();
        var cleo = mall.aCustomer();
        var annas = mall.couponOf(campaign, anna);
        var bens = mall.couponOf(campaign, ben);
        mall.claim(campaign, cleo);
        ProcessHandle.of(server.pid()).ifPresent(ProcessHandle::destroyForcibly);
        server.close();

        var rejected = mall.claim(campaign, mall.aCustomer());

        assertThat(rejected.problem()).isEqualTo("503 SERVICE_UNAVAILABLE");
        assertThat(rejected.retryAfter()).isPresent();
        assertThat(mall.getCampaign(campaign).path("waiting").asInt()).isEqualTo(1);
        assertThat(mall.api().as(ben).get("/api/coupons").body().path("content")).hasSize(1);
        assertThat(mall.returnCoupon(annas, anna).status()).isEqualTo(204);

        start();

        await().atMost(Duration.ofSeconds(30))
                .until(() -> mall.claim(campaign, cleo).text("couponCode") != null);
        assertThat(mall.claim(campaign, ben).text("couponCode")).isEqualTo(bens.value());
        assertThat(mall.claim(campaign, anna).body().path("position").asInt()).isEqualTo(1);
        assertThat(mall.broken()).isEmpty();
    }

    private static void start() {
        server =
                RedisServer.start(
                        directory.resolve("bin"),
                        directory.resolve("data"),
                        PORT,
                        directory.resolve("redis.log"));
    }
}
