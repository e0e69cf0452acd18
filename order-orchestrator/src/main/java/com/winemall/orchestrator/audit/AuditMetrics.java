package com.winemall.orchestrator.audit;

import com.winemall.orchestrator.audit.AuditResultRepository.Findings;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// The result of the last audit: one gauge for each invariant, and the age of the result.
@Component
class AuditMetrics {

    static final String HOLDS = "winemall.audit.holds";
    static final String AGE = "winemall.audit.age";

    private final MultiGauge holds;
    private final Clock clock;
    private volatile @Nullable Instant ranAt;

    AuditMetrics(MeterRegistry meters, Clock clock) {
        this.holds =
                MultiGauge.builder(HOLDS)
                        .description("1 if the invariant held in the last audit, else 0")
                        .register(meters);
        this.clock = clock;
        TimeGauge.builder(AGE, this, TimeUnit.MILLISECONDS, AuditMetrics::ageMillis)
                .description("since the last audit")
                .register(meters);
    }

    void publish(Findings findings) {
        ranAt = findings.ranAt();
        holds.register(
                findings.checks().stream()
                        .<Row<?>>map(check ->
                                Row.of(
                                        Tags.of("rule", check.ruleId().name()),
                                        check.holds() ? 1 : 0))
                        .toList(),
                true);
    }

    private double ageMillis() {
        var since = ranAt;
        return since == null ? Double.NaN : Duration.between(since, clock.instant()).toMillis();
    }
}
