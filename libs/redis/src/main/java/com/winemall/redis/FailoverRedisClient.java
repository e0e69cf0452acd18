package com.winemall.redis;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisConnectionException;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.RedisNoScriptException;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.data.redis.RedisConnectionFailureException;
import org.springframework.data.redis.RedisSystemException;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.script.RedisScript;

/// Sends commands to the primary of Redis, and follows it after a failover.
///
/// A watchdog thread probes the connection and replaces it if the probe fails. This one rule covers
/// a primary that has crashed, is silent or has become a replica, whether Redis runs alone, with
/// Sentinel or in cluster mode.
///
/// A probe that times out may only mean that Redis or this process is slow. Commands therefore keep
/// waiting, and the connection stays in use until another one works or it has been silent for
/// [#COMMAND_TIMEOUT]. Without a connection, commands fail fast.
///
/// This class is thread-safe.
public class FailoverRedisClient implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(FailoverRedisClient.class);

    /// Shorter than the 15 s for which the gateway waits for a batch of entries. The setting
    /// `spring.data.redis.timeout` applies only to probes and handshakes.
    static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(500);

    /// A stale primary (split brain) passes the probe, so a working connection is replaced, too.
    private static final Duration LIFETIME = Duration.ofSeconds(10);

    private static final Duration FIRST_ATTEMPT_TIMEOUT = Duration.ofSeconds(5);

    /// The errors that describe the state of the server, and not the command. Older servers put
    /// them in the middle of a script's error.
    private static final Pattern SERVER_STATE =
            Pattern.compile(
                    "(^| -)(READONLY|LOADING|MASTERDOWN|NOREPLICAS|CLUSTERDOWN|TRYAGAIN|MOVED|ASK|BUSY|OOM"
                            + "|MISCONF|NOAUTH) ");

    private final LettuceConnectionFactory factory;
    private final Duration commandTimeout;
    private volatile CountDownLatch firstAttempt = new CountDownLatch(1);
    private volatile @Nullable RedisConnection current;
    private volatile @Nullable Thread watchdog;
    private volatile boolean isUp;

    public FailoverRedisClient(LettuceConnectionFactory factory) {
        this(factory, COMMAND_TIMEOUT);
    }

    FailoverRedisClient(LettuceConnectionFactory factory, Duration commandTimeout) {
        this.factory = factory;
        this.commandTimeout = commandTimeout;
    }

    /// Returns whether every primary has accepted the last probe.
    public boolean isUp() {
        return isUp;
    }

    /// Sends a command and blocks until its reply arrives.
    ///
    /// @throws RedisConnectionFailureException if Redis is unavailable; the command may have run
    /// @throws RedisSystemException if the command is invalid
    public <T> T call(Command<T> command) {
        try {
            awaitFirstAttempt();
            var connection = connection();
            return connection.await(command.sendTo(connection.commands()));
        } catch (RedisException | CancellationException e) {
            if (e instanceof RedisCommandExecutionException
                    && !SERVER_STATE.matcher(String.valueOf(e.getMessage())).find()) {
                throw new RedisSystemException("Redis rejected the command", e);
            }
            throw new RedisConnectionFailureException("Redis is unavailable", e);
        }
    }

    /// Like [#call], for a script that returns a list. The script body is sent only if the server
    /// has not cached it.
    ///
    /// @param keys the script's keys, all with the same hash tag
    public List<Object> run(RedisScript<?> script, List<String> keys, String... arguments) {
        var names = keys.toArray(String[]::new);
        try {
            return call(
                    it -> it.evalsha(script.getSha1(), ScriptOutputType.MULTI, names, arguments));
        } catch (RedisSystemException e) {
            if (!(e.getCause() instanceof RedisNoScriptException)) {
                throw e;
            }
            return call(it ->
                    it.eval(script.getScriptAsString(), ScriptOutputType.MULTI, names, arguments));
        }
    }

    /// Sends a command without blocking. The result fails with the exceptions of Lettuce.
    public <T> CompletionStage<T> send(Command<T> command) {
        try {
            return command.sendTo(connection().commands());
        } catch (RedisException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    private RedisConnection connection() {
        var connection = current;
        if (connection == null) {
            throw new RedisConnectionException("Not connected. Commands are rejected.");
        }
        return connection;
    }

    /// Startup does not wait for Redis, so the first commands may come before the connection.
    private void awaitFirstAttempt() {
        try {
            if (!firstAttempt.await(FIRST_ATTEMPT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new RedisConnectionException("Not connected yet.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RedisConnectionException("Interrupted before the command was sent.", e);
        }
    }

    private void watch() {
        while (Thread.currentThread() == watchdog) {
            var old = current;
            if (old == null) {
                reconnect(false);
            } else {
                var failure = old.probe();
                if (!report(failure) || old.isOlderThan(LIFETIME)) {
                    reconnect(failure.map(old::mayBeSlow).orElse(true));
                }
            }
            firstAttempt.countDown();
            LockSupport.parkNanos(PROBE_INTERVAL.toNanos());
        }
    }

    /// A working or slow connection is replaced only by another working one, because the sentinels
    /// may be down while the primary is not. A failed connection is replaced even by one that fails
    /// its probe, because the other shards of a cluster may still respond.
    private void reconnect(boolean isCurrentUsable) {
        try {
            var fresh = RedisConnection.open(factory.getRequiredNativeClient(), commandTimeout);
            if (!isCurrentUsable) {
                use(fresh);
                report(fresh.probe());
            } else if (fresh.probe().isEmpty()) {
                use(fresh);
                report(Optional.empty());
            } else {
                fresh.retire();
            }
        } catch (RuntimeException e) {
            // No failure may end the watchdog, because nothing else would reconnect.
            if (isCurrentUsable) {
                log.atDebug().setCause(e).log("Redis connection not renewed; keeping the old one");
            } else {
                use(null);
                report(Optional.of(e));
            }
        }
    }

    private void use(@Nullable RedisConnection next) {
        var old = current;
        current = next;
        if (old != null) {
            old.retire();
        }
    }

    /// Sets [#isUp] and returns it. An outage is logged when it begins and when it ends.
    private boolean report(Optional<RuntimeException> failure) {
        if (failure.isEmpty() && !isUp) {
            log.info("connected to Redis");
        } else if (failure.isPresent() && isRunning() && (isUp || firstAttempt.getCount() > 0)) {
            log.atWarn()
                    .addKeyValue(
                            "reason",
                            NestedExceptionUtils.getMostSpecificCause(failure.get()).toString())
                    .log("Redis is unavailable; reconnecting");
        }
        isUp = failure.isEmpty();
        return isUp;
    }

    @Override
    public void start() {
        if (firstAttempt.getCount() == 0) {
            firstAttempt = new CountDownLatch(1);
        }
        var thread = Thread.ofPlatform().daemon().name("watch-redis").unstarted(this::watch);
        watchdog = thread;
        thread.start();
    }

    /// The factory stops next, and closes the connections together with its client.
    @Override
    public void stop() {
        var thread = watchdog;
        watchdog = null;
        current = null;
        if (thread != null) {
            thread.interrupt();
        }
    }

    @Override
    public boolean isRunning() {
        return watchdog != null;
    }

    @Override
    public int getPhase() {
        return factory.getPhase();
    }

    /// One command of Lettuce.
    @FunctionalInterface
    public interface Command<T> {

        RedisFuture<T> sendTo(RedisClusterAsyncCommands<String, String> commands);
    }
}
