package com.winemall.order;

import com.winemall.settings.installation.LocalMall;
import com.winemall.test.RunningClock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/// A second instance of the service, with the same database, Kafka, Redis and clock as the one
/// under test.
public final class AnotherInstance implements AutoCloseable {

    private static final List<String> SHARED =
            List.of(
                    "spring.datasource.url",
                    "spring.datasource.username",
                    "spring.datasource.password",
                    "spring.data.redis.port",
                    "winemall.kafka.servers",
                    "winemall.tokens.keys");

    private final ConfigurableApplicationContext context;

    /// @param first the settings of the instance under test
    /// @param overrides those that differ
    public AnotherInstance(Environment first, Map<String, String> overrides) {
        Map<String, String> settings = new HashMap<>(overrides);
        settings.put("server.port", "0");
        settings.put("spring.profiles.active", LocalMall.PROFILE);
        SHARED.forEach(name -> settings.putIfAbsent(name, first.getRequiredProperty(name)));
        var arguments =
                settings.entrySet().stream().map(it -> "--" + it.getKey() + "=" + it.getValue());
        context =
                new SpringApplicationBuilder(OrderApplication.class, SharedClock.class)
                        .run(arguments.toArray(String[]::new));
    }

    public int port() {
        return context.getEnvironment().getRequiredProperty("local.server.port", int.class);
    }

    @Override
    public void close() {
        context.close();
    }

    /// As a source of its own, [RunningClock] would get the same bean name as its clock.
    @Import(RunningClock.class)
    static class SharedClock {}
}
