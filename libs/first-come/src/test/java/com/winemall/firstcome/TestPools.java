package com.winemall.firstcome;

import static org.awaitility.Awaitility.await;

import com.winemall.firstcome.admission.AdmissionService;
import com.winemall.firstcome.pool.AdmissionAttempt;
import com.winemall.firstcome.pool.AdmissionResult;
import com.winemall.firstcome.pool.Arrival;
import com.winemall.firstcome.pool.Lottery;
import com.winemall.firstcome.pool.PoolTerms;
import com.winemall.firstcome.pool.Wave;
import com.winemall.firstcome.redis.PoolScriptClient;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

final class TestPools {

    private TestPools() {}

    static PoolTerms terms(long quantity) {
        return new PoolTerms(
                UUID.randomUUID(), quantity, 1, false, 0, TestClock.now().minusSeconds(60), null);
    }

    static PoolTerms withWaitlist(long quantity) {
        var terms = terms(quantity);
        return new PoolTerms(
                terms.poolId(), quantity, 1, true, 0, terms.opensAt(), terms.closesAt());
    }

    static Arrival arrival(UUID person) {
        return arrival(person, null, 1);
    }

    static Arrival arrival(UUID person, @Nullable String request, int quantity) {
        return arrival(person, request, quantity, null, null);
    }

    /// An arrival for all units or none at this moment, at a pool with the shortest lottery.
    static Arrival arrival(
            UUID person,
            @Nullable String request,
            int quantity,
            @Nullable String ticket,
            @Nullable Wave wave) {
        return new Arrival(
                person,
                UUID.randomUUID(),
                request,
                quantity,
                false,
                ticket,
                wave,
                null,
                Lottery.WINDOW_MIN);
    }

    static Arrival arrival(
            UUID person, @Nullable Wave wave, @Nullable Instant at, Duration lotteryWindow) {
        return new Arrival(
                person, UUID.randomUUID(), null, 1, false, null, wave, at, lotteryWindow);
    }

    /// Retries an arrival, as a gateway does, until it is decided or has waited two seconds for its
    /// turn.
    static AdmissionResult decide(AdmissionService service, UUID pool, Arrival arrival) {
        long timeoutMillis = 2_000;
        var attempt = service.attemptAsync(pool, List.of(arrival)).getFirst().join();
        while (attempt instanceof AdmissionAttempt.Retry(var after, var waitsFor)
                && timeoutMillis > 0) {
            LockSupport.parkNanos(after.toNanos());
            timeoutMillis -= waitsFor == AdmissionAttempt.Wait.QUEUE ? after.toMillis() : 0;
            attempt =
                    service.attemptAsync(pool, List.of(arrival.withReference(UUID.randomUUID())))
                            .getFirst()
                            .join();
        }
        return attempt instanceof AdmissionAttempt.Decided(var result)
                ? result
                : new AdmissionResult.NotReady();
    }

    /// Waits for a rebuild, and then passes the two seconds in which a rebuilt pool draws no lots
    /// because it waits for the reports of the gateways.
    static void awaitDrawsAfterRebuild(PoolScriptClient scripts, UUID pool) {
        await().atMost(TIMEOUT)
                .until(() -> scripts.read(pool), it -> it.sameRun() && it.state().equals("OPEN"));
        TestClock.RUNNING.advance(Duration.ofSeconds(2));
    }

    static List<UUID> people(int count) {
        List<UUID> people = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            people.add(UUID.randomUUID());
        }
        return people;
    }

    /// The results of simultaneous requests.
    static <T> List<T> concurrently(List<UUID> people, Function<UUID, T> entering) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<T>> futures = new ArrayList<>();
            for (var person : people) {
                futures.add(threads.submit(() -> entering.apply(person)));
            }
            List<T> results = new ArrayList<>();
            for (var future : futures) {
                results.add(future.get());
            }
            return results;
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    static final Duration TIMEOUT = Duration.ofSeconds(30);
}
