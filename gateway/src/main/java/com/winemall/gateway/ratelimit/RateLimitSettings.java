package com.winemall.gateway.ratelimit;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.validation.annotation.Validated;

/// @param credentials the limits for login and sign-up, against brute-force attacks
@Validated
@ConfigurationProperties("winemall.limits")
record RateLimitSettings(@NotNull @Valid Limits ordinary, @NotNull @Valid Limits credentials) {

    /// @param person the bucket for each logged-in customer
    /// @param address the bucket for each IP address, which many people may share
    record Limits(@NotNull @Valid Bucket person, @NotNull @Valid Bucket address) {}

    /// @param rate requests per second
    /// @param burst the bucket capacity, in requests
    record Bucket(@Positive double rate, @Min(1) @Max(10_000_000) int burst) {}
}
