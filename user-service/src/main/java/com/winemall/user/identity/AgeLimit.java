package com.winemall.user.identity;

import com.winemall.settings.CurrentSettings;
import java.time.Instant;
import org.springframework.stereotype.Component;

/// Korea's Youth Protection Act, article 2(1): wine may be sold from 1 January of the year in which
/// a person turns 19. The birthday does not matter. The year is that of the shop's time zone.
@Component
record AgeLimit(CurrentSettings settings) {

    private static final int YEARS = 19;

    int latestYearOfBirth(Instant now) {
        return now.atZone(settings.get().zone()).getYear() - YEARS;
    }
}
