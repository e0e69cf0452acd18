package com.winemall.order.shop;

import com.winemall.starter.notifications.NotificationListener;
import com.winemall.starter.notifications.PostgresNotifications;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Keeps the planned holiday in memory, so that checking it costs an order no query. Each instance
/// reads it again when it is notified of a change, or may have missed a notification.
@Component
public class Holidays implements NotificationListener {

    private static final String CHANNEL = "holiday_changed";

    private final HolidayPlans plans;
    private final PostgresNotifications notifications;
    private final TransactionOperations transaction;
    private final Clock clock;

    private volatile @Nullable Holiday known;
    private volatile boolean isRead;

    Holidays(
            HolidayPlans plans,
            PostgresNotifications notifications,
            TransactionOperations transaction,
            Clock clock) {
        this.plans = plans;
        this.notifications = notifications;
        this.transaction = transaction;
        this.clock = clock;
    }

    /// Returns empty while the shop is open.
    public Optional<Holiday> inForce() {
        return notOver().filter(it -> it.includes(clock.instant()));
    }

    /// Refuses a request that would lead to a new order during a holiday.
    ///
    /// @throws ProblemException `SHOP_CLOSED`
    public void requireOpen() {
        var holiday = inForce();
        if (holiday.isPresent()) {
            throw holiday.get().refusal();
        }
    }

    /// Returns the present holiday, or one that has not begun yet.
    Optional<Holiday> notOver() {
        if (!isRead) {
            resync();
        }
        return Optional.ofNullable(known).filter(it -> it.until().isAfter(clock.instant()));
    }

    void set(Holiday holiday) {
        change(plan -> plan.set(holiday));
    }

    void remove() {
        change(HolidayPlan::clear);
    }

    private void change(Consumer<HolidayPlan> change) {
        transaction.executeWithoutResult(_ -> {
            change.accept(plans.findOneById(HolidayPlan.THE_ONE));
            notifications.send(CHANNEL, List.of("changed"));
        });
        resync();
    }

    @Override
    public String channel() {
        return CHANNEL;
    }

    @Override
    public void received(String notice) {
        resync();
    }

    /// This method is synchronized, so that a row that was read earlier never replaces one that was
    /// read later.
    @Override
    public synchronized void resync() {
        known = plans.findOneById(HolidayPlan.THE_ONE).holiday();
        isRead = true;
    }
}
