package com.winemall.spreadsheets.cells;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DateReaderTest {

    private static final LocalDate TODAY = LocalDate.of(2027, 6, 10);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2027-01-04",
                "2027/1/4",
                "2027. 1. 4.",
                "2027.01.04(월)",
                "2027년 1월 4일",
                "20270104",
                "20270104101500",
                "4.1.2027",
                "04-JAN-27",
                "4 Jan 2027",
                "January 4, 2027"
            })
    void some_forms_mean_one_day_everywhere(String cell) {
        assertThat(DateReader.ANY_ORDER.day(cell)).contains(LocalDate.of(2027, 1, 4));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "soon", "46392", "2027-02-30", "2027-01-045", "4/1/202", "10:15"})
    void other_texts_are_no_dates(String cell) {
        assertThat(DateReader.ofCountry("FR").day(cell)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "2027-01-04, 2027-01-03T23:00:00Z",
        "2027-01-04 9:05, 2027-01-04T08:05:00Z",
        "2027-01-04T14:05:30.250Z, 2027-01-04T14:05:30.250Z",
        "2027-01-04 14:05:00 -0500, 2027-01-04T19:05:00Z",
        "2027-01-04 14:05 UTC, 2027-01-04T14:05:00Z",
        "'Jan 4, 2027, 2:05\u202Fpm', 2027-01-04T13:05:00Z",
        "2027-01-04 12:05:00 AM, 2027-01-03T23:05:00Z",
        "2027. 1. 4. 오후 2:05:30, 2027-01-04T13:05:30Z",
        "2027-01-04 25:00,",
        "2027-01-04 14:05 or later,",
        "2027-01-04 noon,"
    })
    void a_time_is_local_unless_it_names_its_zone(String cell, @Nullable Instant at) {
        assertThat(DateReader.ANY_ORDER.instant(cell, ZoneId.of("Europe/Paris")).orElse(null))
                .isEqualTo(at);
    }

    @ParameterizedTest
    @CsvSource({
        "03/04/2027,",
        "03/04/2027;25/04/2027;unknown, 2027-04-03",
        "03/04/2027;04/25/2027, 2027-03-04",
        "03/04/2027;25/04/2027;04/25/2027,",
        "09/04/2027, 2027-04-09",
        "04/04/2027, 2027-04-04"
    })
    void a_column_has_the_order_that_fits_all_its_cells(String column, @Nullable LocalDate first) {
        var cells = List.of(column.split(";", -1));

        var dates = DateReader.ofColumn(cells, TODAY);

        assertThat(dates.day(cells.getFirst()).orElse(null)).isEqualTo(first);
        assertThat(dates.isAmbiguous(cells.getFirst())).isEqualTo(first == null);
    }

    @ParameterizedTest
    @CsvSource({
        "FR, 05/06/2027, 2027-06-05",
        "US, 06/05/2027, 2027-06-05",
        "KR, 27.06.05, 2027-06-05",
        "FR, 05/25/2027, 2027-05-25",
        "FR, 06/05/2027,",
        "KR, 05/06/2027,"
    })
    void the_country_decides_unless_another_order_is_more_recent(
            String country, String cell, @Nullable LocalDate day) {
        assertThat(DateReader.ofRecentColumn(List.of(cell), TODAY, country).day(cell).orElse(null))
                .isEqualTo(day);
    }
}
