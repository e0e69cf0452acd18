package com.winemall.gateway.ratelimit;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisConnectionException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/// The token buckets in Redis. Connecting happens in the background; while there is no connection,
/// calls fail at once.
@Component
class TokenBuckets {

    private static final Duration RECONNECT_INTERVAL = Duration.ofMillis(500);

    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(1);

    /// Known to the script.
    private static final String CLOSED = "CLOSED";

    private final RateLimitSettings settings;
    private final String script;
    private final ClientResources resources =
            ClientResources.builder().reconnectDelay(Delay.constant(RECONNECT_INTERVAL)).build();
    private final RedisClient client = RedisClient.create(resources);
    private volatile @Nullable RedisAsyncCommands<String, String> redis;
    private Disposable connecting = Disposables.disposed();

    TokenBuckets(RateLimitSettings settings) throws IOException {
        this.settings = settings;
        this.script =
                new ClassPathResource("limits/take.lua").getContentAsString(StandardCharsets.UTF_8);
        client.setOptions(
                ClientOptions.builder()
                        .disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS)
                        .timeoutOptions(TimeoutOptions.enabled(settings.timeout()))
                        .build());
    }

    /// For each of some requests, takes one token from all its buckets, or none.
    ///
    /// @param keys the buckets
    /// @param arguments as the script expects them
    /// @return for each request the microseconds until there are enough tokens; 0 if they were
    ///   taken; -1 if a bucket is closed
    Mono<List<Long>> take(List<String> keys, List<String> arguments) {
        return call(commands ->
                commands.eval(
                        script,
                        ScriptOutputType.MULTI,
                        keys.toArray(String[]::new),
                        arguments.toArray(String[]::new)));
    }

    /// Nothing can be taken from the bucket for this time.
    Mono<String> close(String key, Duration time) {
        return call(commands -> commands.set(key, CLOSED, SetArgs.Builder.px(time)));
    }

    private <T> Mono<T> call(
            Function<RedisAsyncCommands<String, String>, CompletionStage<T>> command) {
        var commands = redis;
        return commands == null
                ? Mono.error(() -> new RedisConnectionException("not connected yet"))
                : Mono.fromCompletionStage(() -> command.apply(commands));
    }

    /// Lettuce reconnects by itself, but does not repeat the first attempt.
    @PostConstruct
    void connect() {
        var uri = RedisURI.create(settings.redis());
        connecting =
                Mono.fromCompletionStage(() -> client.connectAsync(StringCodec.UTF8, uri))
                        .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, RECONNECT_INTERVAL))
                        .subscribe(connection -> redis = connection.async());
    }

    @PreDestroy
    void close() {
        connecting.dispose();
        client.shutdown(Duration.ZERO, SHUTDOWN_TIMEOUT);
        resources
                .shutdown(0, SHUTDOWN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .awaitUninterruptibly();
    }
}
