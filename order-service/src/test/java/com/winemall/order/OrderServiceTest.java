package com.winemall.order;

import com.winemall.order.payments.RememberingProvider;
import com.winemall.order.sales.HeldBeacon;
import com.winemall.order.sales.KnownMembers;
import com.winemall.order.shop.UnclaimedStock;
import com.winemall.settings.LocalMall;
import com.winemall.test.ServiceTest;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.TestPropertySource;

/// Starts the service with the settings of the local mall, once for all tests. The payment provider
/// records all calls, and timers run often.
///
/// No saga answers most orders, so their events are repeated only after an hour. A test of that
/// repetition moves `due_at` back by an hour.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ServiceTest
@ActiveProfiles(LocalMall.PROFILE)
@ExtendWith(OrderServiceTest.Waiting.class)
@Import(OrderServiceTest.StandIns.class)
@TestPropertySource(
        properties = {
            "winemall.shop.name=Léon & Fils",
            "winemall.orders.outcome-timeout=1h",
            "winemall.orders.payment-timeout=1s",
            "winemall.orders.unpaid.bottles-max=1000",
            "winemall.orders.unpaid.lapsed-orders-max=400",
            "winemall.events.allotment-lead=2s",
            "winemall.events.allotment-retry-delay=1s",
            "winemall.events.answer-timeout=1s",
            "winemall.events.open-timeout=3s",
            "winemall.events.return-interval=100ms",
            "winemall.fulfilment.delivery-cost=3000",
            "winemall.live.snapshot-max=5",
            "winemall.payments.answer-timeout=2s",
            "winemall.payments.retry-min=50ms",
            "winemall.payments.refund-retry-delay=50ms",
            "winemall.payments.retry-max=200ms"
        })
public @interface OrderServiceTest {

    /// Most conditions hold within milliseconds, and a few take seconds on a busy machine.
    class Waiting implements BeforeAllCallback {

        @Override
        public void beforeAll(ExtensionContext context) {
            Awaitility.setDefaultTimeout(Duration.ofSeconds(20));
            Awaitility.setDefaultPollDelay(Duration.ZERO);
            Awaitility.setDefaultPollInterval(
                    (polls, _) -> Duration.ofMillis(Math.min(10L * polls, 100)));
        }
    }

    @TestConfiguration(proxyBeanMethods = false)
    class StandIns {

        @Bean
        @Primary
        RememberingProvider rememberingProvider() {
            return new RememberingProvider();
        }

        @Bean
        @Primary
        KnownMembers knownMembers() {
            return new KnownMembers();
        }

        @Bean
        @Primary
        HeldBeacon heldBeacon() {
            return new HeldBeacon();
        }

        @Bean
        @Primary
        KnownSkus knownSkus() {
            return new KnownSkus();
        }

        @Bean
        @Primary
        UnclaimedStock oneUnitOfEachWine() {
            return _ -> Map.of(Shop.ALMAVIVA, 1, Shop.BAROLO, 1);
        }
    }
}
