package com.winemall.simulators.supplier;

import com.winemall.simulators.web.InvalidParameterException;
import java.time.Duration;

/// @param time the production time per delivery
/// @param parts number of deliveries of an order
/// @param twice whether to resend each delivery after it is accepted
record ProductionSettings(Duration time, int parts, boolean twice) {

    private static final Duration TIME_MAX = Duration.ofHours(1);
    private static final int PARTS_MAX = 100;

    static final ProductionSettings DEFAULT =
            new ProductionSettings(Duration.ofSeconds(2), 1, false);

    ProductionSettings {
        InvalidParameterException.unless(
                !time.isNegative() && time.compareTo(TIME_MAX) <= 0,
                "time",
                "must be from PT0S to " + TIME_MAX);
        InvalidParameterException.unless(
                parts >= 1 && parts <= PARTS_MAX, "parts", "must be from 1 to " + PARTS_MAX);
    }
}
