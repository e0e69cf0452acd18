package com.winemall.test;

import java.util.concurrent.CompletableFuture;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/// Configures a service under test to use the [Backends].
public final class BackendsInitializer
        implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        var backends = Backends.get();
        // Started in parallel, because each takes seconds.
        var kafka = CompletableFuture.supplyAsync(backends::kafkaServers);
        var redis = CompletableFuture.supplyAsync(backends::redisPort);
        TestPropertyValues.of(
                        "spring.datasource.url=" + backends.freshDatabase(),
                        "spring.datasource.username=postgres",
                        "spring.datasource.password=postgres",
                        "winemall.kafka.servers=" + kafka.join(),
                        "spring.data.redis.host=127.0.0.1",
                        "spring.data.redis.port=" + redis.join(),
                        "winemall.tokens.keys=" + TestTokens.keysUri())
                .applyTo(context);
    }
}
