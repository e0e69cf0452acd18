package com.winemall.order;

import com.winemall.order.orders.ResponseTimeoutPolicy;
import java.time.Duration;

/// The timeouts of a shipped service, which a test shortens if it leaves a request without its
/// result on purpose. No advance of the clock ends the wait of a request.
public final class ShortenedTimeouts extends ResponseTimeoutPolicy {

    private static final Duration SHORT = Duration.ofMillis(100);

    private volatile boolean isShortened;

    /// Applies until the end of the test.
    public void shorten() {
        isShortened = true;
    }

    void restore() {
        isShortened = false;
    }

    @Override
    public Duration payment() {
        return isShortened ? SHORT : super.payment();
    }

    @Override
    public Duration cancellation() {
        return isShortened ? SHORT : super.cancellation();
    }

    @Override
    public Duration units() {
        return isShortened ? SHORT : super.units();
    }

    @Override
    public Duration opening() {
        return isShortened ? SHORT : super.opening();
    }
}
