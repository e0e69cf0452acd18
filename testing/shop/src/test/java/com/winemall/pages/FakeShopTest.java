package com.winemall.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Cache;
import com.winemall.allinone.Services;
import com.winemall.gateway.GatewayApplication;
import com.winemall.gateway.shared.SharedAnswers;
import com.winemall.shop.LoggedErrors;
import com.winemall.test.Backends;
import com.winemall.test.NeedsBackends;
import com.winemall.test.TestTokens;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestConstructor;
import org.springframework.test.context.TestConstructor.AutowireMode;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.test.util.ReflectionTestUtils;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Starts the gateway with the pages in front of a [FakeShop], which tests can inject.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@NeedsBackends
@SpringBootTest(
        classes = GatewayApplication.class,
        webEnvironment = WebEnvironment.RANDOM_PORT,
        // The class path has all services, so the gateway is configured as in the all-in-one
        // program.
        properties = {
            "spring.main.web-application-type=reactive",
            "spring.config.location=classpath:/services/gateway-exec/,classpath:/fake-shop/gateway.yaml",
            "all-in-one.libraries=services/gateway-exec/classpath.idx",
            "winemall.service-keys=" + TestTokens.SERVICE_KEY
        })
@ContextConfiguration(initializers = FakeShopTest.Initializer.class)
@TestConstructor(autowireMode = AutowireMode.ALL)
@ExtendWith({
    FakeShopTest.SharesTheJvm.class,
    FakeShopTest.ForgetsSharedAnswers.class,
    FakeShopTest.FollowsOpenApi.class
})
@interface FakeShopTest {

    final class Initializer
            implements ApplicationContextInitializer<ConfigurableApplicationContext> {

        @Override
        public void initialize(ConfigurableApplicationContext context) {
            var shop = new FakeShop(0);
            context.getBeanFactory().registerSingleton("fakeShop", shop);
            TestPropertyValues.of(shop.settings())
                    .and("spring.data.redis.port=" + Backends.get().redisPort())
                    .and(
                            "winemall.pages.payment-origins=https://cdn.portone.io,https://js.stripe.com")
                    // All tests are one customer at one address, and would wait for their limits.
                    .and(
                            "winemall.limits.ordinary.person.rate=1000",
                            "winemall.limits.ordinary.address.rate=1000",
                            "winemall.limits.credentials.person.rate=1000",
                            "winemall.limits.credentials.address.rate=1000")
                    .and("winemall.metrics.port=0")
                    .and("winemall.pages.fault-panel=http://localhost:8092")
                    .applyTo(context);
        }
    }

    /// The real shop may run in the same JVM, and has the same logging system.
    final class SharesTheJvm implements BeforeAllCallback, AfterAllCallback {

        @Override
        public void beforeAll(ExtensionContext context) {
            Services.prepareJvm();
        }

        /// The errors that a fake has caused must not fail the next test of the real shop.
        @Override
        public void afterAll(ExtensionContext context) {
            LoggedErrors.take();
        }
    }

    /// The gateway would show a test the shop of the one before.
    final class ForgetsSharedAnswers implements BeforeEachCallback {

        @Override
        public void beforeEach(ExtensionContext context) {
            var beans = SpringExtension.getApplicationContext(context);
            forget(beans.getBean(SharedAnswers.class), "answers", "recent");
            forget(beans.getBean("documents"), "written");
        }

        private static void forget(Object bean, String... caches) {
            for (var cache : caches) {
                ((Cache<?, ?>) ReflectionTestUtils.getField(bean, cache)).invalidateAll();
            }
        }
    }

    final class FollowsOpenApi implements AfterEachCallback {

        @Override
        public void afterEach(ExtensionContext context) {
            var shop = SpringExtension.getApplicationContext(context).getBean(FakeShop.class);
            assertThat(shop.openApi.takeViolations())
                    .as("differences from docs/openapi.yaml")
                    .isEmpty();
        }
    }
}
