package com.winemall.firstcome.pool;

import com.winemall.starter.secret.Secret;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// @param receiptKey signs the `AdmissionReceipts`: a private JWK on P-256
/// @param batchMax the maximum number of requests whose entries share a commit
/// @param timeout for a request that depends on a write in progress or on a rebuild of Redis
/// @param reconcileInterval between two comparisons of a pool in Redis and in PostgreSQL
/// @param takeoverDelay after which an instance stores the entries that another one has not stored
/// @param auditInterval between two comparisons of the unit counts
@Validated
@ConfigurationProperties("winemall.first-come")
public record FirstComeSettings(
        @Nullable Secret receiptKey,
        @DefaultValue("500") @Min(1) @Max(10_000) int batchMax,
        @DefaultValue("2s") Duration timeout,
        @DefaultValue("500ms") Duration reconcileInterval,
        @DefaultValue("3s") Duration takeoverDelay,
        @DefaultValue("5s") Duration auditInterval) {

    /// How long Redis and PostgreSQL may differ. If an instance crashes after a commit, Redis does
    /// not know of it until another instance has taken the entries over.
    public Duration driftAllowed() {
        return takeoverDelay.multipliedBy(2).plus(auditInterval);
    }
}
