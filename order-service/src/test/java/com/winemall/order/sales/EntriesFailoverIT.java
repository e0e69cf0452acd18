package com.winemall.order.sales;

import static com.winemall.order.sales.SalePlanJson.plan;
import static com.winemall.test.ReplicatedValkey.RECOVERY_MAX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.SaleId;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.test.ReplicatedValkey;
import com.winemall.test.ReplicatedValkey.Mode;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@DirtiesContext
@OrderServiceTest
@Tag("nightly")
@Tag("replicated")
@EnabledIf(ReplicatedValkey.INSTALLED)
class EntriesFailoverIT {

    @AutoClose private static ReplicatedValkey valkey;

    @DynamicPropertySource
    static void start(DynamicPropertyRegistry registry) {
        valkey = ReplicatedValkey.start(Mode.SENTINEL);
        valkey.register(registry);
    }

    @Test
    void entries_get_503_until_the_sentinels_have_promoted_the_replica(
            @LocalServerPort int port,
            @Autowired JdbcClient jdbc,
            @Autowired MeterRegistry meters) {
        try (var shop = new Shop(port);
                var merchant = new Merchant(shop.admin, jdbc)) {
            var up = meters.get("winemall.redis.up").gauge();
            var sale = merchant.opened(plan().quantity(2));
            var anna = shop.newCustomer().withKey("annas-entry");
            valkey.detachReplica("any");
            var annas = enter(sale, anna).expect(201).orderId();

            long start = System.nanoTime();
            valkey.silencePrimary("any");
            await().until(() -> up.value() == 0);
            shop.visitor.get("/actuator/health").expect(503);
            shop.visitor.get("/actuator/health/readiness").expect(200);
            shop.visitor.get("/actuator/health/liveness").expect(200);
            enter(sale, shop.newCustomer().withKey("bens-entry")).expect(201);
            var outage = Duration.ofNanos(System.nanoTime() - start);

            System.out.printf(
                    "silent primary: entries again after %.1f s%n", outage.toMillis() / 1e3);
            assertThat(outage).isLessThan(RECOVERY_MAX);
            assertThat(up.value()).isOne();
            assertThat(enter(sale, anna).orderId()).isEqualTo(annas);
            assertThat(enter(sale, shop.newCustomer()).code()).isEqualTo("SOLD_OUT");
        }
    }

    private static TestResponse enter(SaleId sale, Client guest) {
        return await().until(
                        () -> guest.post("/api/sales/" + sale + "/entries", "{\"quantity\":1}"),
                        it -> it.status() != 503);
    }
}
