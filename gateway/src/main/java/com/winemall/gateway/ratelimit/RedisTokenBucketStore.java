package com.winemall.gateway.ratelimit;

import com.winemall.redis.FailoverRedisClient;
import com.winemall.redis.RedisConfiguration;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.protocol.RedisCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.springframework.boot.data.redis.autoconfigure.DataRedisProperties;
import org.springframework.boot.data.redis.autoconfigure.LettuceClientOptionsBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/// Token buckets in Redis. Commands fail fast while disconnected.
@Component
@Import(RedisConfiguration.class)
class RedisTokenBucketStore {

    /// The hash tag keeps all buckets on one node of a Redis cluster.
    private static final String PREFIX = "{limits}:";

    private final FailoverRedisClient redis;
    private final String script;

    RedisTokenBucketStore(FailoverRedisClient redis) throws IOException {
        this.redis = redis;
        this.script =
                new ClassPathResource("limits/take.lua").getContentAsString(StandardCharsets.UTF_8);
    }

    /// Takes one token from each bucket of a request. A request with an empty bucket takes no token
    /// from its other buckets.
    ///
    /// @return the time until there are enough tokens; zero if they were taken
    Mono<Duration> take(List<Limit> limits) {
        List<String> keys = new ArrayList<>();
        List<String> arguments = new ArrayList<>();

        for (var limit : limits) {
            keys.add(PREFIX + limit.key());
            arguments.add(Long.toString(limit.microsPerToken()));
            arguments.add(Integer.toString(limit.size().burst()));
        }
        return Mono.fromCompletionStage(() ->
                        redis.<Long>send(it ->
                                it.eval(
                                        script,
                                        ScriptOutputType.INTEGER,
                                        keys.toArray(String[]::new),
                                        arguments.toArray(String[]::new))))
                .map(wait -> Duration.of(wait, ChronoUnit.MICROS));
    }

    @Bean
    static BucketsTimeout bucketsTimeout() {
        return new BucketsTimeout(Duration.ofMillis(50));
    }

    /// Rate limit checks time out much sooner than the connection probe.
    @Bean
    static LettuceClientOptionsBuilderCustomizer bucketTimeoutCustomizer(
            BucketsTimeout timeout, DataRedisProperties redis) {
        long forBuckets = timeout.value().toMillis();
        long forOthers = Objects.requireNonNull(redis.getTimeout()).toMillis();
        var timeouts =
                new TimeoutOptions.TimeoutSource() {
                    @Override
                    public long getTimeout(RedisCommand<?, ?, ?> command) {
                        return command.getType() == CommandType.EVAL ? forBuckets : forOthers;
                    }
                };
        return options ->
                options.timeoutOptions(
                        TimeoutOptions.builder().timeoutCommands().timeoutSource(timeouts).build());
    }
}
