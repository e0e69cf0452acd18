package com.winemall.order.orders.calendar;

import static java.time.DayOfWeek.SATURDAY;
import static java.time.DayOfWeek.SUNDAY;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.time4j.PlainDate;
import net.time4j.calendar.EastAsianMonth;
import net.time4j.calendar.EastAsianYear;
import net.time4j.calendar.KoreanCalendar;

/// Korea's recurring public holidays since 2026 (Regulations on Holidays of Government Offices,
/// articles 2 and 3). Election days and temporary holidays are in `missing-holidays.xml`.
final class KoreanHolidayCalendar {

    private static final Set<DayOfWeek> WEEKEND = Set.of(SATURDAY, SUNDAY);

    private KoreanHolidayCalendar() {}

    /// Returns the holidays of a year, with their substitute holidays.
    static Set<LocalDate> of(int year) {
        Set<LocalDate> days = new HashSet<>();
        // New Year's Day and Memorial Day have no substitute.
        days.add(LocalDate.of(year, 1, 1));
        days.add(LocalDate.of(year, 6, 6));

        List<LocalDate> toSubstitute = new ArrayList<>();
        for (var holiday : withSubstitute(year)) {
            boolean overlaps = !days.add(holiday.day());
            if (overlaps || holiday.substitutedOn().contains(holiday.day().getDayOfWeek())) {
                toSubstitute.add(holiday.day());
            }
        }
        for (var day : toSubstitute) {
            var substitute = day;
            while (days.contains(substitute) || WEEKEND.contains(substitute.getDayOfWeek())) {
                substitute = substitute.plusDays(1);
            }
            days.add(substitute);
        }
        return days;
    }

    private static List<Holiday> withSubstitute(int year) {
        List<Holiday> holidays = new ArrayList<>();
        for (var day :
                List.of(
                        LocalDate.of(year, 3, 1), // Independence Movement Day
                        LocalDate.of(year, 5, 1), // Labour Day
                        LocalDate.of(year, 5, 5), // Children's Day
                        lunar(year, 4, 8), // Buddha's Birthday
                        LocalDate.of(year, 7, 17), // Constitution Day
                        LocalDate.of(year, 8, 15), // Liberation Day
                        LocalDate.of(year, 10, 3), // National Foundation Day
                        LocalDate.of(year, 10, 9), // Hangul Day
                        LocalDate.of(year, 12, 25))) {
            holidays.add(new Holiday(day, WEEKEND));
        }
        // Seollal and Chuseok include the day before and the day after.
        for (var festival : List.of(lunar(year, 1, 1), lunar(year, 8, 15))) {
            festival.minusDays(1)
                    .datesUntil(festival.plusDays(2))
                    .forEach(day -> holidays.add(new Holiday(day, Set.of(SUNDAY))));
        }
        return holidays;
    }

    /// The Chinese calendar would be a day early for Seollal in 2027 and 2028.
    private static LocalDate lunar(int year, int month, int day) {
        return KoreanCalendar.of(
                        EastAsianYear.forGregorian(year), EastAsianMonth.valueOf(month), day)
                .transform(PlainDate.axis())
                .toTemporalAccessor();
    }

    /// @param substitutedOn the days of the week on which the holiday gets a substitute
    private record Holiday(LocalDate day, Set<DayOfWeek> substitutedOn) {}
}
