package com.winemall.order.orders.core.refunds;

import java.time.DayOfWeek;
import java.time.LocalDate;

/// The public holidays of each country, which extend a [WithdrawalPeriod] and the time for a bank
/// transfer.
@FunctionalInterface
public interface PublicHolidays {

    /// Returns whether the day is a holiday anywhere in the country; false for an unknown country.
    ///
    /// @param country the ISO 3166-1 alpha-2 country code
    boolean includes(String country, LocalDate day);

    default boolean isWorkingDay(String country, LocalDate day) {
        return day.getDayOfWeek() != DayOfWeek.SATURDAY
                && day.getDayOfWeek() != DayOfWeek.SUNDAY
                && !includes(country, day);
    }
}
