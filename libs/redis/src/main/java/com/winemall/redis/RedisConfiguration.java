package com.winemall.redis;

import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.TimeoutOptions;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.boot.data.redis.autoconfigure.LettuceClientOptionsBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/// Provides [FailoverRedisClient] to an application that imports this class. Spring Boot builds the
/// client from the settings `spring.data.redis`.
@Configuration(proxyBeanMethods = false)
public class RedisConfiguration {

    @Bean
    FailoverRedisClient redis(LettuceConnectionFactory factory) {
        return new FailoverRedisClient(factory);
    }

    /// [FailoverRedisClient] replaces a lost connection. Commands run at most once: Lettuce's
    /// auto-reconnect would replay pending commands, and a script could then run twice.
    @Bean
    LettuceClientOptionsBuilderCustomizer atMostOnceCustomizer() {
        return options ->
                options.autoReconnect(false)
                        .disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS);
    }

    /// Lettuce would expire commands as early as a probe. An application's customizer runs later,
    /// and can choose shorter timeouts.
    @Bean
    @Order(0)
    LettuceClientOptionsBuilderCustomizer redisCommandTimeout() {
        return options ->
                options.timeoutOptions(TimeoutOptions.enabled(FailoverRedisClient.COMMAND_TIMEOUT));
    }

    @Bean
    MeterBinder redisGauge(FailoverRedisClient redis) {
        return meters ->
                Gauge.builder("winemall.redis.up", () -> redis.isUp() ? 1 : 0)
                        .description(
                                "whether every primary of Redis accepts this instance's writes")
                        .register(meters);
    }
}
