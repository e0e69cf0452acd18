package com.winemall.user.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.settings.InitialSettings;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgeLimitTest {

    @ParameterizedTest
    @CsvSource({
        "2026-12-31T14:59:59.999Z, Asia/Seoul,       2007",
        "2026-12-31T15:00:00Z,     Asia/Seoul,       2008",
        "2027-01-01T00:00:00Z,     Asia/Seoul,       2008",
        "2026-12-31T23:59:59Z,     UTC,              2007",
        "2027-01-01T07:59:59Z,     America/New_York, 2008",
        "2027-01-01T04:59:59Z,     America/New_York, 2007"
    })
    void the_year_begins_in_the_shops_time_zone(Instant now, ZoneId zone, int yearOfBirth) {
        var settings = InitialSettings.of(Map.of("winemall.shop.zone", zone.getId()));

        assertThat(new AgeLimit(() -> settings).latestYearOfBirth(now)).isEqualTo(yearOfBirth);
    }
}
