package com.winemall.gateway.ratelimit;

import static com.winemall.test.ReplicatedValkey.RECOVERY_MAX;
import static org.awaitility.Awaitility.await;

import com.winemall.gateway.ratelimit.RateLimitSettings.Bucket;
import com.winemall.gateway.ratelimit.RateLimitSettings.Limits;
import com.winemall.test.ReplicatedValkey;
import com.winemall.test.ReplicatedValkey.Mode;
import io.lettuce.core.RedisException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;

@Tag("nightly")
@Tag("replicated")
@EnabledIf(ReplicatedValkey.INSTALLED)
class TokenBucketsFailoverIT {

    private static final Bucket ONE_TOKEN = new Bucket(0.001, 1);
    private static final Limits LIMITS = new Limits(ONE_TOKEN, ONE_TOKEN);

    private final ApplicationContextRunner gateway =
            new ApplicationContextRunner()
                    .withConfiguration(
                            AutoConfigurations.of(
                                    SslAutoConfiguration.class, DataRedisAutoConfiguration.class))
                    .withUserConfiguration(RedisTokenBucketStore.class)
                    .withBean(RateLimitSettings.class, () -> new RateLimitSettings(LIMITS, LIMITS))
                    .withPropertyValues(
                            "spring.data.redis.connect-timeout=1s", "spring.data.redis.timeout=2s");

    @ParameterizedTest
    @EnumSource
    void the_buckets_follow_a_silent_primary_to_its_replica(Mode mode) {
        try (var valkey = ReplicatedValkey.start(mode)) {
            gateway.withInitializer(
                            context -> TestPropertyValues.of(valkey.settings()).applyTo(context))
                    .run(context -> {
                        var buckets = context.getBean(RedisTokenBucketStore.class);
                        awaitEmpty(buckets, "before");

                        long fault = System.nanoTime();
                        valkey.silencePrimary("{limits}");

                        awaitEmpty(buckets, "after");
                        System.out.printf(
                                "%s: shared limits again after %.1f s%n",
                                mode, (System.nanoTime() - fault) / 1e9);
                    });
        }
    }

    private static void awaitEmpty(RedisTokenBucketStore buckets, String client) {
        var limits =
                List.of(new Limit("a:" + client, ONE_TOKEN), new Limit("p:" + client, ONE_TOKEN));
        await().atMost(RECOVERY_MAX)
                .ignoreExceptionsInstanceOf(RedisException.class)
                .until(() -> buckets.take(limits).block(), Duration::isPositive);
    }
}
