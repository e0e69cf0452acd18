package com.winemall.order.orders;

import com.winemall.order.orders.core.fulfilment.ClosedDays;
import com.winemall.order.orders.core.refunds.PublicHolidays;
import com.winemall.order.shop.Holiday;
import com.winemall.order.shop.HolidayCache;
import java.time.Instant;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Gives the shop's holidays and public holidays to the rules of deadlines. It needs no query.
@Component
public class ShopCalendar {

    private final HolidayCache holidays;
    private final PublicHolidays publicHolidays = new PublicHolidayCache();

    ShopCalendar(HolidayCache holidays) {
        this.holidays = holidays;
    }

    public ClosedDays closedDays() {
        return new ClosedDays(
                holidays.startedHolidays().stream()
                        .map(it -> new ClosedDays.Period(it.from(), it.until()))
                        .toList());
    }

    public PublicHolidays publicHolidays() {
        return publicHolidays;
    }

    /// Returns when the shop opens again, or empty while it is open.
    public Optional<Instant> closedUntil() {
        return holidays.inForce().map(Holiday::until);
    }
}
