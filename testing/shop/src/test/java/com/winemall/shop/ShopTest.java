package com.winemall.shop;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.test.NeedsBackends;
import com.winemall.test.UndeclaredProblems;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// A test that gets the [Shop] as a parameter. All tests of a JVM share one shop, so each has wines
/// and customers of its own. A test fails if a service logs an error during it.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Inherited
@NeedsBackends
@ExtendWith({UndeclaredProblems.class, ShopTest.OneShop.class})
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
public @interface ShopTest {

    final class OneShop implements BeforeAllCallback, ParameterResolver, AfterEachCallback {

        /// Returns the shop, which the first call starts.
        private static Shop of(ExtensionContext context) {
            return context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.create(Shop.class))
                    .computeIfAbsent(Shop.class, _ -> new Shop(), Shop.class);
        }

        /// Starts the shop before the first test, whose reported time would otherwise include that.
        @Override
        public void beforeAll(ExtensionContext context) {
            of(context);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType().equals(Shop.class);
        }

        @Override
        public Shop resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return of(context);
        }

        @Override
        public void afterEach(ExtensionContext context) {
            of(context).merchant().cleanUp();
            of(context).caches().refreshGateway();
            assertThat(LoggedErrors.drain()).as("errors in the logs of the services").isEmpty();
        }
    }
}
