package com.winemall.order.orders.calendar;

import com.winemall.order.orders.core.refunds.PublicHolidays;
import de.focus_shift.jollyday.core.CalendarHierarchy;
import de.focus_shift.jollyday.core.HolidayManager;
import de.focus_shift.jollyday.core.ManagerParameters;
import java.time.LocalDate;
import java.time.Year;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Public holidays from Jollyday, with [KoreanHolidayCalendar] and `missing-holidays.xml` for those
/// that it lacks. Regional holidays count for the whole country, because an order does not name its
/// region. Jollyday is loaded on first use, so it does not slow down the startup.
final class PublicHolidayCache implements PublicHolidays {

    private final Map<CountryYear, Set<LocalDate>> days = new ConcurrentHashMap<>();

    @Override
    public boolean includes(String country, LocalDate day) {
        return days.computeIfAbsent(
                        new CountryYear(country, Year.from(day)), PublicHolidayCache::load)
                .contains(day);
    }

    private static Set<LocalDate> load(CountryYear key) {
        Set<LocalDate> found = new HashSet<>();
        var code = key.country().toLowerCase(Locale.ROOT);
        if (HolidayManager.getSupportedCalendarCodes().contains(key.country())) {
            var calendar = HolidayManager.getInstance(ManagerParameters.create(code));
            addRegion(found, calendar, key.year(), calendar.getCalendarHierarchy());
        }
        if (key.country().equals("KR")) {
            found.addAll(KoreanHolidayCalendar.of(key.year().getValue()));
        }
        var missing =
                Objects.requireNonNull(
                        PublicHolidayCache.class.getResource("/missing-holidays.xml"));
        HolidayManager.getInstance(ManagerParameters.create(missing))
                .getHolidays(key.year(), code)
                .forEach(it -> found.add(it.getDate()));
        return Set.copyOf(found);
    }

    /// Adds the holidays of a region and of all its subdivisions.
    ///
    /// @param path the subdivision codes that lead to the region; none for the country
    private static void addRegion(
            Set<LocalDate> found,
            HolidayManager calendar,
            Year year,
            CalendarHierarchy region,
            String... path) {
        for (var holiday : calendar.getHolidays(year, path)) {
            found.add(holiday.getActualDate());
            found.add(holiday.getDate());
        }
        for (var child : region.getChildren().entrySet()) {
            var childPath = Arrays.copyOf(path, path.length + 1);
            childPath[path.length] = child.getKey();
            addRegion(found, calendar, year, child.getValue(), childPath);
        }
    }

    private record CountryYear(String country, Year year) {}
}
