package com.winemall.user.identity;

import java.time.Instant;
import java.time.ZoneId;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Korea's Youth Protection Act, article 2(1): wine may be sold from 1 January of the year in which
/// a person turns 19. The birthday does not matter.
///
/// @param zone the time zone in which the current year is determined
@ConfigurationProperties("winemall.shop")
record AgeLimit(@DefaultValue("Asia/Seoul") ZoneId zone) {

    private static final int YEARS = 19;

    int latestYearOfBirth(Instant now) {
        return now.atZone(zone).getYear() - YEARS;
    }
}
