package com.winemall.redis;

import static com.winemall.test.ReplicatedValkey.RECOVERY_MAX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.winemall.embedded.FreePorts;
import com.winemall.embedded.RedisServer;
import com.winemall.embedded.TcpProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.RedisConnectionFailureException;
import org.springframework.data.redis.RedisSystemException;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.script.RedisScript;

/// Moves an address from one server to another. `ValkeyFailoverIT` has real replicas.
class FailoverRedisClientIT {

    private static final RedisScript<?> COUNT =
            RedisScript.of("return { redis.call('INCR', KEYS[1]) }", List.class);

    @AutoClose private RedisServer first;
    @AutoClose private RedisServer second;
    @AutoClose private TcpProxy address;

    @BeforeEach
    void start(@TempDir Path directory) {
        var log = directory.resolve("log");
        first = RedisServer.start(directory, directory.resolve("first"), FreePorts.next(), log);
        second = RedisServer.start(directory, directory.resolve("second"), FreePorts.next(), log);
        address = TcpProxy.to(first.port());
    }

    @Test
    void a_silent_server_is_reported_and_left_and_its_pending_script_is_not_retried() {
        connected(
                Duration.ofSeconds(1),
                redis -> {
                    address.blackhole();

                    assertUnavailable(redis);
                    assertFollows(redis);
                });
    }

    @Test
    void a_slow_server_fails_its_probe_but_no_command() {
        connected(redis -> {
            // Longer than a probe and the attempt to replace the connection.
            redis.call(it -> it.clientPause(2_000));
            var inFlight = redis.<Long>send(it -> it.incr("count"));

            await().until(() -> !redis.isUp());

            assertThat(count(redis)).isEqualTo(3);
            assertThat(inFlight.toCompletableFuture().join()).isEqualTo(2);
        });
    }

    @Test
    void a_new_primary_is_followed_while_a_command_still_waits_for_the_silent_one() {
        connected(redis -> {
            address.blackhole();
            var inFlight = redis.<Long>send(it -> it.incr("count"));
            await().until(() -> !redis.isUp());

            assertFollows(redis);
            assertThat(inFlight.toCompletableFuture()).isNotDone();
        });
    }

    @Test
    void a_server_that_has_become_a_replica_is_an_outage_and_is_left() {
        connected(redis -> {
            redis.call(it -> it.replicaof("127.0.0.1", FreePorts.next()));

            assertUnavailable(redis);
            assertFollows(redis);
        });
    }

    @Test
    @Tag("nightly")
    void a_server_that_still_accepts_writes_is_left_without_a_failed_command() {
        connected(redis -> {
            address.switchTo(second.port());

            await().atMost(RECOVERY_MAX).until(() -> count(redis) == 1);
        });
    }

    @Test
    void a_wrong_script_is_no_outage() {
        connected(redis -> {
            redis.call(it -> it.set("count", "no number"));

            assertThatThrownBy(() -> count(redis)).isInstanceOf(RedisSystemException.class);
        });
    }

    private static void assertUnavailable(FailoverRedisClient redis) {
        assertThatThrownBy(() -> count(redis)).isInstanceOf(RedisConnectionFailureException.class);
        await().until(() -> !redis.isUp());
    }

    private void assertFollows(FailoverRedisClient redis) {
        address.switchTo(second.port());
        await().until(redis::isUp);
        assertThat(count(redis)).isOne();
    }

    private void connected(Consumer<FailoverRedisClient> test) {
        connected(FailoverRedisClient.COMMAND_TIMEOUT, test);
    }

    private void connected(Duration commandTimeout, Consumer<FailoverRedisClient> test) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class))
                .withUserConfiguration(RedisConfiguration.class)
                .withPropertyValues(
                        "spring.data.redis.port=" + address.port(),
                        "spring.data.redis.timeout=300ms")
                .run(context -> {
                    context.getBean(FailoverRedisClient.class).stop();
                    var redis =
                            new FailoverRedisClient(
                                    context.getBean(LettuceConnectionFactory.class),
                                    commandTimeout);
                    redis.start();
                    try {
                        await().until(redis::isUp);
                        assertThat(count(redis)).isOne();
                        test.accept(redis);
                    } finally {
                        redis.stop();
                    }
                });
    }

    private static long count(FailoverRedisClient redis) {
        return (Long) redis.run(COUNT, List.of("count")).getFirst();
    }
}
