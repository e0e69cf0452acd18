package com.winemall.user;

import com.winemall.settings.installation.LocalMall;
import com.winemall.test.ServiceTest;
import com.winemall.test.TestClock;
import com.winemall.user.login.FakeProviders;
import com.winemall.user.password.CheapHashes;
import com.winemall.user.password.SaltedEncoder;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.temporal.ChronoUnit;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.TestPropertySource;

/// Starts the service with the settings of the local mall, with a clock that the tests control. All
/// tests share it, so it has what any of them needs.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ServiceTest
@ActiveProfiles(LocalMall.PROFILE)
@TestPropertySource(properties = "winemall.shop.name=Test Cellar")
@Import({
    CheapHashes.class,
    ProxiedDatabase.class,
    FakeOrderService.InSettings.class,
    FakeProviders.InSettings.class,
    UserServiceTest.Beans.class
})
public @interface UserServiceTest {

    @TestConfiguration(proxyBeanMethods = false)
    class Beans {

        @Bean
        TestClock clock() {
            return new TestClock(TestClock.now().truncatedTo(ChronoUnit.SECONDS));
        }

        @Bean
        @Primary
        WatchedEncoder watchedEncoder(SaltedEncoder passwordEncoder) {
            return new WatchedEncoder(passwordEncoder);
        }

        @Bean
        Api api(Environment environment, JdbcClient jdbc) {
            return new Api(environment, jdbc);
        }
    }
}
