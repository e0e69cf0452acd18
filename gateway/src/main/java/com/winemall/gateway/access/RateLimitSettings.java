package com.winemall.gateway.access;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.validation.annotation.Validated;

/// @param credentials for login and sign-up, where passwords can be guessed
@Validated
@ConfigurationProperties("winemall.limits")
record RateLimitSettings(@NotNull @Valid Limits ordinary, @NotNull @Valid Limits credentials) {

    /// @param person for each logged-in customer
    /// @param address for each client address, which many people may share
    record Limits(@NotNull @Valid Bucket person, @NotNull @Valid Bucket address) {}

    /// @param rate requests per second
    /// @param burst requests at once after a pause
    record Bucket(@Positive double rate, @Min(1) @Max(10_000_000) int burst) {}
}
