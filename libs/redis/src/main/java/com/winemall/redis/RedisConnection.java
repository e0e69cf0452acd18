package com.winemall.redis;

import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.LettuceFutures;
import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.SlotHash;
import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/// A connection to the servers that were primaries when it was opened.
///
/// @param probeKeys one non-existent key per primary
/// @param lastReplyNanos when all primaries last accepted a probe, however late
record RedisConnection(
        StatefulConnection<String, String> lettuce,
        RedisClusterAsyncCommands<String, String> commands,
        List<String> probeKeys,
        Duration commandTimeout,
        long openedNanos,
        AtomicLong lastReplyNanos) {

    private static final String PROBE_KEY = "probe:";

    private RedisConnection(
            StatefulConnection<String, String> lettuce,
            RedisClusterAsyncCommands<String, String> commands,
            List<String> probeKeys,
            Duration commandTimeout) {
        this(
                lettuce,
                commands,
                probeKeys,
                commandTimeout,
                System.nanoTime(),
                new AtomicLong(System.nanoTime()));
    }

    /// Rediscovers the primaries: it resolves the address, queries the sentinels, or reads the
    /// topology of the cluster.
    static RedisConnection open(AbstractRedisClient client, Duration commandTimeout) {
        if (client instanceof RedisClusterClient cluster) {
            cluster.refreshPartitions();
            var keys =
                    cluster.getPartitions().stream()
                            .filter(node -> !node.hasNoSlots())
                            .map(RedisConnection::probeKeyOf)
                            .toList();
            if (keys.isEmpty()) {
                throw new RedisException("no node of the cluster has slots");
            }
            var connection = cluster.connect();
            return new RedisConnection(connection, connection.async(), keys, commandTimeout);
        }
        var connection = ((RedisClient) client).connect();
        return new RedisConnection(
                connection, connection.async(), List.of(PROBE_KEY), commandTimeout);
    }

    private static String probeKeyOf(RedisClusterNode node) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> PROBE_KEY + i)
                .filter(key -> node.hasSlot(SlotHash.getSlot(key)))
                .findFirst()
                .orElseThrow();
    }

    /// Sends each primary a no-op write. A replica would reply to `PING`, but it rejects this.
    ///
    /// @return empty if all of them have accepted it
    Optional<RuntimeException> probe() {
        try {
            var replies =
                    probeKeys.stream()
                            .map(key ->
                                    commands.set(key, "", SetArgs.Builder.xx())
                                            .toCompletableFuture())
                            .toArray(CompletableFuture<?>[]::new);
            var accepted =
                    CompletableFuture.allOf(replies)
                            .thenRun(() -> lastReplyNanos.set(System.nanoTime()));
            // The probe is not cancelled, because a late reply shows that the server is alive.
            if (!LettuceFutures.awaitAll(lettuce.getTimeout(), accepted)) {
                return Optional.of(new RedisCommandTimeoutException("probe timed out"));
            }
            return Optional.empty();
        } catch (RedisException | CancellationException e) {
            return Optional.of(e);
        }
    }

    /// Whether slowness can explain the failure of a probe.
    boolean mayBeSlow(RuntimeException failure) {
        return failure instanceof RedisCommandTimeoutException && nanosUntilPresumedDead() > 0;
    }

    private long nanosUntilPresumedDead() {
        return lastReplyNanos.get() + commandTimeout.toNanos() - System.nanoTime();
    }

    <T> T await(RedisFuture<T> reply) {
        return LettuceFutures.awaitOrCancel(reply, commandTimeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    boolean isOlderThan(Duration age) {
        return System.nanoTime() - openedNanos > age.toNanos();
    }

    /// Closes the connection after a grace period for in-flight commands. The time for which the
    /// server has been silent counts, so a dead primary does not hold them up after a failover.
    void retire() {
        lettuce.getResources()
                .timer()
                .newTimeout(
                        _ -> {
                            // The client closes all its connections when the service stops.
                            if (!((RedisChannelHandler<?, ?>) lettuce).isClosed()) {
                                var _ = lettuce.closeAsync();
                            }
                        },
                        Math.max(lettuce.getTimeout().toNanos(), nanosUntilPresumedDead()),
                        TimeUnit.NANOSECONDS);
    }
}
