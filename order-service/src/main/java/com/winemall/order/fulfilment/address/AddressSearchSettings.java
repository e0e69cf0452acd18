package com.winemall.order.fulfilment.address;

import com.winemall.starter.secret.Secret;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param jusoKey the juso.go.kr search API key; pop-up API keys are rejected
/// @param timeLimit the request timeout
@ConfigurationProperties("winemall.address-search")
record AddressSearchSettings(
        @DefaultValue("NONE") Provider provider,
        @DefaultValue("https://business.juso.go.kr") String jusoUrl,
        @Nullable Secret jusoKey,
        @DefaultValue("3s") Duration timeLimit) {

    enum Provider {
        NONE,
        JUSO,
        SAMPLES
    }
}
