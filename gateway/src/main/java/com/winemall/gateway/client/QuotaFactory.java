package com.winemall.gateway.client;

import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.stereotype.Component;

/// Creates each [Quota] of this gateway.
@Component
public class QuotaFactory {

    private final boolean hasShares;
    private final MeterRegistry meters;

    /// @param shares whether per-client limits apply; load tests turn them off
    @ConfigurationProperties("winemall.quotas")
    public record Settings(@DefaultValue("true") boolean shares) {}

    public QuotaFactory(Settings settings, MeterRegistry meters) {
        this.hasShares = settings.shares();
        this.meters = meters;
    }

    /// @param name its tag in the metrics
    public Quota create(String name, long total, long perAddress, long perCaller) {
        return hasShares
                ? new Quota(name, total, perAddress, perCaller, meters)
                : new Quota(name, total, total, total, meters);
    }

    /// Creates a quota for a resource that is acquired before authentication.
    public Quota create(String name, long total, long perAddress) {
        return create(name, total, perAddress, perAddress);
    }

    /// Returns false in load tests, where one address plays all customers.
    public boolean hasShares() {
        return hasShares;
    }
}
