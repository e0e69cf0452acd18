package com.winemall.gateway.ratelimit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.StandardEnvironment;

class LimitProfilesTest {

    @ParameterizedTest
    @CsvSource({"local, 20, 200", "shared-address, 20, 1000000", "wide-limits, 10000, 1000000"})
    void only_wide_limits_lift_the_rate_per_customer(
            String profile, double perCustomer, double perAddress) {
        var environment = new StandardEnvironment();
        environment.setActiveProfiles(profile);

        ConfigDataEnvironmentPostProcessor.applyTo(environment);

        var limits = Binder.get(environment).bind("winemall.limits", RateLimitSettings.class).get();
        assertThat(limits.ordinary().person().rate()).isEqualTo(perCustomer);
        assertThat(limits.ordinary().address().rate()).isEqualTo(perAddress);
    }
}
