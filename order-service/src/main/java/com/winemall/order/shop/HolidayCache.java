package com.winemall.order.shop;

import com.winemall.starter.database.lock.QueryLock;
import com.winemall.starter.database.pubsub.ChannelListener;
import com.winemall.starter.database.pubsub.PostgresPubSub;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Keeps the planned holiday and the past ones in memory, so that checking them costs an order no
/// query. Each instance reads them again when it is notified of a change, or may have missed a
/// notification.
@Component
public class HolidayCache implements ChannelListener {

    private static final String CHANNEL = "holiday_changed";

    /// No deadline runs for longer than this.
    static final Duration LOOKBACK = Duration.ofDays(366);

    private final HolidayPlanRepository plans;
    private final PastHolidayRepository past;
    private final PostgresPubSub notifications;
    private final QueryLock lock = new QueryLock();
    private final TransactionOperations transaction;
    private final Clock clock;

    private volatile @Nullable Holiday plannedHoliday;
    private volatile List<HolidayPeriod> pastPeriods = List.of();
    private volatile boolean isLoaded;

    HolidayCache(
            HolidayPlanRepository plans,
            PastHolidayRepository past,
            PostgresPubSub notifications,
            TransactionOperations transaction,
            Clock clock) {
        this.plans = plans;
        this.past = past;
        this.notifications = notifications;
        this.transaction = transaction;
        this.clock = clock;
    }

    /// Returns empty while the shop is open.
    public Optional<Holiday> inForce() {
        return currentOrNext().filter(it -> it.includes(clock.instant()));
    }

    /// Returns whether the present or the planned holiday includes this time.
    public boolean includes(Instant time) {
        return currentOrNext().filter(it -> it.includes(time)).isPresent();
    }

    /// Rejects a request that would lead to a new order during a holiday.
    ///
    /// @throws ProblemException `SHOP_ON_HOLIDAY`
    public void requireOpen() {
        var holiday = inForce();
        if (holiday.isPresent()) {
            throw holiday.get().rejection();
        }
    }

    /// Returns the holidays of the last year that have begun, the earliest first. One that was
    /// ended early is listed as long as it lasted.
    public List<HolidayPeriod> startedHolidays() {
        if (!isLoaded) {
            resync();
        }
        var last = plannedHoliday;
        return last == null || last.from().isAfter(clock.instant())
                ? pastPeriods
                : Stream.concat(
                                pastPeriods.stream(),
                                Stream.of(new HolidayPeriod(last.from(), last.until())))
                        .toList();
    }

    /// Returns the present holiday, or one that has not begun yet.
    Optional<Holiday> currentOrNext() {
        if (!isLoaded) {
            resync();
        }
        return Optional.ofNullable(plannedHoliday)
                .filter(it -> it.until().isAfter(clock.instant()));
    }

    /// Returns the stored holiday, and keeps it from changing until the caller's transaction ends.
    public Optional<Holiday> lockPlanned() {
        return Optional.ofNullable(plans.findLockedById(HolidayPlan.SINGLETON_ID).holiday());
    }

    void set(Holiday holiday, HolidayGuard guard) {
        change(plan -> {
            var before = plan.holiday();
            var now = clock.instant();
            // A running holiday that keeps its end is the same holiday, and keeps its start.
            if (before != null
                    && before.includes(now)
                    && holiday.includes(now)
                    && before.until().equals(holiday.until())) {
                plan.set(new Holiday(before.from(), before.until(), holiday.message()));
            } else {
                guard.check(holiday);
                archive(before);
                plan.set(holiday);
            }
        });
    }

    void remove() {
        change(plan -> {
            archive(plan.holiday());
            plan.clear();
        });
    }

    private void change(Consumer<HolidayPlan> change) {
        transaction.executeWithoutResult(_ -> {
            change.accept(plans.findLockedById(HolidayPlan.SINGLETON_ID));
            notifications.sendWithCommit(CHANNEL, List.of("changed"));
        });
        resync();
    }

    /// Keeps as much of a holiday that is replaced or removed as has passed.
    private void archive(@Nullable Holiday replaced) {
        var now = clock.instant();
        if (replaced != null && replaced.from().isBefore(now)) {
            past.save(
                    new PastHoliday(
                            replaced.from(), replaced.includes(now) ? now : replaced.until()));
        }
    }

    @Override
    public String channel() {
        return CHANNEL;
    }

    @Override
    public void received(String payload) {
        resync();
    }

    /// This method takes a lock, so that a row that was read earlier never replaces one that was
    /// read later.
    @Override
    public void resync() {
        lock.run(this::reload);
    }

    private void reload() {
        // The plan is read first and set last, so that a holiday that has just been replaced is
        // never missing.
        var planned = plans.findOneById(HolidayPlan.SINGLETON_ID).holiday();
        pastPeriods =
                past.findByOpenAtAfterOrderByClosedAt(clock.instant().minus(LOOKBACK)).stream()
                        .map(PastHoliday::period)
                        .toList();
        plannedHoliday = planned;
        isLoaded = true;
    }
}
