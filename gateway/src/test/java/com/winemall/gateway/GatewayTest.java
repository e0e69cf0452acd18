package com.winemall.gateway;

import com.winemall.test.NeedsBackends;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestConstructor;
import org.springframework.test.context.TestConstructor.AutowireMode;

/// Starts the gateway on a random port in front of [FakeBackends]. It trusts 127.0.0.1 as its
/// proxy, so that each test can use an address of its own. Limits are low and timeouts short.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@NeedsBackends
@SpringBootTest(
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {
            "winemall.metrics.port=0",
            "winemall.cors.allowed-origins=https://shop.example,http://localhost:[*]",
            "winemall.timeouts.ordinary=1s",
            "winemall.timeouts.payment=3s",
            "winemall.timeouts.waiting=1s",
            "resilience4j.circuitbreaker.configs.default.sliding-window-size=6",
            "resilience4j.circuitbreaker.configs.default.minimum-number-of-calls=4",
            "resilience4j.circuitbreaker.configs.default.wait-duration-in-open-state=500ms",
            "winemall.limits.timeout=300ms",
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
@TestConstructor(autowireMode = AutowireMode.ALL)
@interface GatewayTest {}
