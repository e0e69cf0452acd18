package com.winemall.order.orders.calendar;

import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.fulfilment.ClosedDays.Period;
import com.winemall.order.orders.core.refunds.PublicHolidays;
import com.winemall.order.shop.Holiday;
import com.winemall.order.shop.HolidayCache;
import com.winemall.order.shop.PastStop;
import com.winemall.order.shop.StopTracker;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Gives the shop's holidays, its stops and public holidays to the rules of deadlines. It needs no
/// query.
@Component
public class ShopCalendar {

    /// The polling jobs move deadlines for this long after a stop.
    private static final Duration CATCH_UP = Duration.ofMinutes(10);

    private final HolidayCache holidays;
    private final StopTracker stopTracker;
    private final Clock clock;
    private final PublicHolidays publicHolidays = new PublicHolidayCache();

    ShopCalendar(HolidayCache holidays, StopTracker stopTracker, Clock clock) {
        this.holidays = holidays;
        this.stopTracker = stopTracker;
        this.clock = clock;
    }

    public ClosedDays closedDays() {
        List<Period> periods = new ArrayList<>();
        holidays.startedHolidays()
                .forEach(it -> periods.add(Period.holiday(it.from(), it.until())));
        var stops = stopTracker.current();
        stops.past().forEach(it -> periods.add(Period.stop(it.stoppedAt(), it.resumedAt())));
        var since = stops.ongoingSince();
        if (since != null) {
            var now = clock.instant();
            periods.add(stops.goesOn() ? Period.ongoingStop(since, now) : Period.stop(since, now));
        }
        return new ClosedDays(periods);
    }

    public PublicHolidays publicHolidays() {
        return publicHolidays;
    }

    /// Returns the end of the present holiday, or else of a stop that has just ended. Deadlines are
    /// moved for these without waiting until they are due.
    public Optional<Instant> closedUntil() {
        return holidays.inForce().map(Holiday::until).or(this::stoppedUntil);
    }

    /// Like [#closedUntil], without holidays.
    public Optional<Instant> stoppedUntil() {
        return stopTracker.current().past().stream()
                .map(PastStop::resumedAt)
                .max(Comparator.naturalOrder())
                .filter(clock.instant().minus(CATCH_UP)::isBefore);
    }
}
