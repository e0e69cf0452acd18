package com.winemall.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Cache;
import com.winemall.gateway.GatewayApplication;
import com.winemall.gateway.shared.SharedAnswers;
import com.winemall.test.Backends;
import com.winemall.test.NeedsBackends;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.AfterEachCallback;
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

/// Starts the gateway with the pages in front of a [FakeShop], which tests can inject.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@NeedsBackends
@SpringBootTest(classes = GatewayApplication.class, webEnvironment = WebEnvironment.RANDOM_PORT)
@ContextConfiguration(initializers = ShopTest.Initializer.class)
@TestConstructor(autowireMode = AutowireMode.ALL)
@ExtendWith({ShopTest.ForgetsSharedAnswers.class, ShopTest.FollowsOpenApi.class})
@interface ShopTest {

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
