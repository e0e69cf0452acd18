package com.winemall.order.providers.stripe;

import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterConfig;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Spaces this instance's requests so that they stay within [Stripe's rate
/// limits](https://docs.stripe.com/rate-limits). An account may send four times as many requests as
/// one endpoint takes, so four rate limiters keep both limits. Thread-safe.
final class StripePacer {

    /// Long enough for all payments that the bulkhead `payments` admits at once.
    private static final Duration WAIT_MAX = Duration.ofSeconds(3);

    private static final Duration BACKGROUND_WAIT_MAX = Duration.ofSeconds(5);

    /// One second, and a margin for requests that the network bunches together.
    private static final Duration PADDED_SECOND = Duration.ofMillis(1_100);

    enum Lane {
        CREATE,
        CONFIRM,
        CAPTURE,
        /// Any other request that a buyer is waiting for.
        OTHER,
        /// Shares the rate of [#OTHER], where it holds one place in the queue at most.
        BACKGROUND
    }

    private final RateLimiter creations;
    private final RateLimiter confirmations;
    private final RateLimiter captures;
    private final RateLimiter others;
    private final Semaphore backgroundPlace = new Semaphore(1, true);

    /// @param endpointRate the requests per second that one endpoint takes
    StripePacer(int endpointRate) {
        var config =
                RateLimiterConfig.custom()
                        .limitForPeriod(1)
                        .limitRefreshPeriod(PADDED_SECOND.dividedBy(endpointRate))
                        .timeoutDuration(WAIT_MAX)
                        .build();
        creations = RateLimiter.of("stripe-creations", config);
        confirmations = RateLimiter.of("stripe-confirmations", config);
        captures = RateLimiter.of("stripe-captures", config);
        others = RateLimiter.of("stripe-others", config);
    }

    /// Blocks until a request may be sent.
    ///
    /// @return false if the queue is too long
    boolean awaitTurn(Lane lane) {
        return switch (lane) {
            case CREATE -> creations.acquirePermission();
            case CONFIRM -> confirmations.acquirePermission();
            case CAPTURE -> captures.acquirePermission();
            case OTHER -> others.acquirePermission();
            case BACKGROUND -> awaitBackgroundTurn();
        };
    }

    private boolean awaitBackgroundTurn() {
        try {
            if (!backgroundPlace.tryAcquire(
                    BACKGROUND_WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
                return false;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
        try {
            return others.acquirePermission();
        } finally {
            backgroundPlace.release();
        }
    }
}
