package com.winemall.gateway;

import com.winemall.gateway.ratelimit.BucketsTimeout;
import com.winemall.test.NeedsBackends;
import com.winemall.test.TestClock;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Duration;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestConstructor;
import org.springframework.test.context.TestConstructor.AutowireMode;

/// Starts the gateway on a random port in front of [FakeBackends]. It trusts 127.0.0.1 as its
/// proxy, so that each test can use an address of its own. Limits are low.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@NeedsBackends
@SpringBootTest(
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {
            "winemall.metrics.port=0",
            "winemall.cors.allowed-origins=https://shop.example,http://localhost:[*]",
            "resilience4j.circuitbreaker.configs.default.sliding-window-size=6",
            "resilience4j.circuitbreaker.configs.default.minimum-number-of-calls=4",
            "resilience4j.circuitbreaker.configs.default.wait-duration-in-open-state=500ms",
            "winemall.limits.trusted-proxies=127.0.0.1/32",
            "winemall.limits.ordinary.person.rate=0.5",
            "winemall.limits.ordinary.person.burst=20",
            "winemall.limits.ordinary.address.rate=1",
            "winemall.limits.ordinary.address.burst=40",
            "winemall.limits.credentials.person.rate=1",
            "winemall.limits.credentials.person.burst=3",
            "winemall.limits.credentials.address.rate=1",
            "winemall.limits.credentials.address.burst=3"
        })
@ContextConfiguration(initializers = FakeBackends.Initializer.class)
@Import({GatewayTest.Times.class, ShortTimeouts.class})
@TestConstructor(autowireMode = AutowireMode.ALL)
@interface GatewayTest {

    @TestConfiguration(proxyBeanMethods = false)
    class Times {

        @Bean
        @Primary
        TestClock runningClock() {
            return TestClock.RUNNING;
        }

        /// A busy machine would otherwise count requests without Redis.
        @Bean
        @Primary
        BucketsTimeout longerBucketsTimeout() {
            return new BucketsTimeout(Duration.ofMillis(300));
        }

        /// `RateLimitIT` waits for this timeout, and `QuotasIT` holds bodies back for a shorter
        /// time.
        @Bean
        WebServerFactoryCustomizer<NettyReactiveWebServerFactory> shorterRequestTimeout() {
            return factory ->
                    factory.addServerCustomizers(
                            server -> server.requestTimeout(Duration.ofSeconds(4)));
        }
    }
}
