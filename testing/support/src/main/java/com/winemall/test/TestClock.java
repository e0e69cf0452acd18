package com.winemall.test;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/// A clock that tests advance. No shipped artifact contains it.
public final class TestClock extends Clock {

    /// Runs like the machine's clock, and is ahead of it by all advances so far. It is the time of
    /// the services that import [RunningClock], of [TestTokens] and of [TestTopic].
    public static final TestClock RUNNING =
            new TestClock(Clock.tick(Clock.systemUTC(), ChronoUnit.MICROS.getDuration()));

    private final Clock base;
    private final AtomicReference<Duration> advanced = new AtomicReference<>(Duration.ZERO);
    private final List<TestScheduler> schedulers = new CopyOnWriteArrayList<>();

    /// Creates a clock that stands still between its advances.
    public TestClock(Instant start) {
        this(Clock.fixed(start, ZoneOffset.UTC));
    }

    private TestClock(Clock base) {
        this.base = base;
    }

    /// Returns the time of [#RUNNING]. Tests use it in place of `Instant.now()`.
    public static Instant now() {
        return RUNNING.instant();
    }

    /// Lets time pass. Each scheduled task of a service with a [RunningClock] then runs once if its
    /// interval has passed, and this method waits for those runs. It does not wait for what they
    /// start, such as messages and calls to providers.
    ///
    /// @throws IllegalArgumentException if [#RUNNING] would go back, which no other test expects
    public void advance(Duration by) {
        if (equals(RUNNING) && by.isNegative()) {
            throw new IllegalArgumentException(
                    "The running clock cannot go back by " + by.negated());
        }
        advanced.accumulateAndGet(equals(RUNNING) ? inWholeMicros(by) : by, Duration::plus);
        schedulers.forEach(scheduler -> scheduler.runDueTasks(by));
    }

    /// Rounds up. A finer time would come back changed from PostgreSQL, in all later tests.
    private static Duration inWholeMicros(Duration duration) {
        return duration.plusNanos(999).truncatedTo(ChronoUnit.MICROS);
    }

    /// Like [#advance], up to a time. If that time has passed, the clock stays as it is.
    public void advanceTo(Instant time) {
        var remaining = Duration.between(instant(), time);
        advance(remaining.isNegative() ? Duration.ZERO : remaining);
    }

    /// The sum of all advances.
    Duration advanced() {
        return advanced.get();
    }

    void drive(TestScheduler scheduler) {
        schedulers.add(scheduler);
    }

    void release(TestScheduler scheduler) {
        schedulers.remove(scheduler);
    }

    @Override
    public Instant instant() {
        return base.instant().plus(advanced());
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException("only UTC is supported");
    }
}
