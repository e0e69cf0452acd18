package com.winemall.redis;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;

/// Keeps only the part of Spring Boot's support for Redis that builds the client. Its health check
/// would test another connection than the one in use, and its observation of each command costs CPU
/// time.
final class ClientOnlyFilter implements AutoConfigurationImportFilter {

    private static final Class<?> CLIENT = DataRedisAutoConfiguration.class;

    @Override
    public boolean[] match(@Nullable String[] classes, AutoConfigurationMetadata metadata) {
        var matches = new boolean[classes.length];
        for (int i = 0; i < classes.length; i++) {
            var name = classes[i];
            // Spring Boot also passes the classes that an auto-configuration imports.
            matches[i] =
                    name == null
                            || !name.endsWith("AutoConfiguration")
                            || name.equals(CLIENT.getName())
                            || !name.startsWith(CLIENT.getPackageName());
        }
        return matches;
    }
}
