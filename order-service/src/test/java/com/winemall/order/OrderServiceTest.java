package com.winemall.order;

import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.order.sales.HeldBeacon;
import com.winemall.order.sales.InMemoryUserClient;
import com.winemall.order.shop.BottleSizeClient;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.installation.LocalMall;
import com.winemall.settings.installation.Providers;
import com.winemall.test.RunningClock;
import com.winemall.test.ServiceTest;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.TestPropertySource;

/// Starts the service with the settings of the local mall, once for all tests. The payment provider
/// records all calls, and tests advance the clock.
///
/// The audit compares the payments of the last hour, as in a shipped service. The whole day of the
/// local mall would take hundreds of queries each time.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ServiceTest
@ActiveProfiles(LocalMall.PROFILE)
@ExtendWith(TestIsolationExtension.class)
@Import({RunningClock.class, OrderServiceTest.StandIns.class})
@TestPropertySource(
        properties = {
            "winemall.shop.name=Léon & Fils",
            "winemall.orders.unpaid.bottles-max=1000",
            "winemall.orders.unpaid.lapsed-orders-max=400",
            "winemall.fulfilment.delivery-cost=3000",
            "winemall.payments.reconciliation.audit-window=1h"
        })
public @interface OrderServiceTest {

    @TestConfiguration(proxyBeanMethods = false)
    class StandIns {

        @Bean
        @Primary
        @ConditionalOnProperty(name = Providers.PAYMENTS, havingValue = "SIMULATOR")
        InMemoryPaymentProvider rememberingProvider() {
            return new InMemoryPaymentProvider();
        }

        @Bean
        @Primary
        ShortenedTimeouts shortenedTimeouts() {
            return new ShortenedTimeouts();
        }

        @Bean
        @Primary
        TrialSwitch trialSwitch(CurrentSettings settings) {
            return new TrialSwitch(settings);
        }

        @Bean
        @Primary
        InMemoryUserClient knownUsers() {
            return new InMemoryUserClient();
        }

        @Bean
        @Primary
        HeldBeacon heldBeacon() {
            return new HeldBeacon();
        }

        @Bean
        @Primary
        InMemorySkuClient knownSkus() {
            return new InMemorySkuClient();
        }

        /// The Almaviva comes in magnums, and the catalogue does not have the Barolo.
        @Bean
        @Primary
        BottleSizeClient knownBottleSizes() {
            return _ -> Map.of(Shop.ALMAVIVA, 1_500);
        }

        @Bean
        @Primary
        InMemoryStockClient knownStock() {
            return new InMemoryStockClient();
        }
    }
}
