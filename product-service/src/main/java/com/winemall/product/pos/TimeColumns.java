package com.winemall.product.pos;

import com.winemall.product.pos.UnreadableCell.Cause;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.cells.DateReader;
import com.winemall.spreadsheets.cells.TimeReader;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the columns `date` and `time` of a POS export. Each may have a date, with or without a
/// time, and `time` may also have only the time of day.
final class TimeColumns {

    private final DateReader dates;
    private final @Nullable LocalDate dayOfFile;
    private final ZoneId zone;
    private final Map<List<String>, Reading> readings = new HashMap<>();

    /// @param dayOfFile the day of the rows without a date
    /// @param country the shop's country, whose order of day and month its POS is likely to use
    TimeColumns(
            List<MappedFile.Row> rows,
            @Nullable LocalDate dayOfFile,
            ZonedDateTime now,
            String country) {
        var cells = rows.stream().flatMap(it -> Stream.of(it.get("date"), it.get("time")));
        // The clock of a POS may be fast, or in another zone.
        this.dates =
                DateReader.ofRecentColumn(
                        cells.distinct().toList(), now.toLocalDate().plusDays(1), country);
        this.dayOfFile = dayOfFile;
        this.zone = now.getZone();
    }

    /// Returns the period of a row without a date and a time.
    @Nullable Period ofFile() {
        return dayOfFile == null ? null : Period.of(dayOfFile, zone);
    }

    Reading read(MappedFile.Row row) {
        return readings.computeIfAbsent(
                List.of(row.get("date"), row.get("time")), it -> read(it.getFirst(), it.getLast()));
    }

    private Reading read(String date, String time) {
        if (date.isEmpty() && time.isEmpty()) {
            return new Reading(ofFile(), null);
        }
        var day = date.isEmpty() ? Optional.ofNullable(dayOfFile) : dates.day(date);
        if (!date.isEmpty() && period(date).isEmpty()) {
            return unreadable(Cause.DATE, date);
        }
        if (time.isEmpty()) {
            // Exports pad a date with 00:00, which would put its sales before each count that day.
            boolean isPadded = TimeReader.find(date).equals(Optional.of(LocalTime.MIDNIGHT));
            return new Reading(
                    isPadded ? Period.of(day.orElseThrow(), zone) : period(date).orElseThrow(),
                    null);
        }
        var written =
                TimeReader.isAtStartOf(time) ? day.map(it -> it + " ").orElse("") + time : time;
        var period = period(written);
        if (period.isEmpty()) {
            return unreadable(Cause.TIME, time);
        }
        // A trading day may end after midnight.
        boolean isContradicted =
                !date.isEmpty()
                        && Math.abs(
                                        ChronoUnit.DAYS.between(
                                                day.orElseThrow(),
                                                dates.day(written).orElseThrow()))
                                > 1;
        return isContradicted ? unreadable(Cause.DATE, date) : new Reading(period.get(), null);
    }

    private Optional<Period> period(String cell) {
        return dates.instant(cell, zone)
                .map(it ->
                        TimeReader.find(cell).isPresent()
                                ? Period.of(it)
                                : Period.of(LocalDate.ofInstant(it, zone), zone));
    }

    private Reading unreadable(Cause cause, String cell) {
        return new Reading(
                null,
                UnreadableCell.of(dates.isAmbiguous(cell) ? Cause.AMBIGUOUS_DATE : cause, cell));
    }

    /// @param period null if nothing says when the units moved, or a cell is unreadable
    record Reading(@Nullable Period period, @Nullable UnreadableCell unreadable) {}
}
