package com.winemall.notification.reminder;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.SaleId;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.GaugePoller;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Reports to an autoscaler the releases that are about to open or are being paid. They are stored
/// in `expected_peak`, so that all instances report the same, also while order-service is too busy
/// to respond, and after a release has ended and its reminders are deleted.
@Component
public class PeakLoadGauges implements RetentionPolicyProvider {

    private final JdbcClient jdbc;
    private final Clock clock;

    private volatile Forecast forecast = new Forecast(0, 0);

    PeakLoadGauges(JdbcClient jdbc, Clock clock, GaugePoller gauges, MeterRegistry meters) {

        this.jdbc = jdbc;
        this.clock = clock;
        Gauge.builder("winemall.peak.releases", () -> forecast.releases()).register(meters);
        Gauge.builder("winemall.peak.customers", () -> forecast.customers()).register(meters);
        gauges.refresh(GaugePoller.INTERVAL, this::count);
    }

    public synchronized void count() {
        forecast =
                jdbc.sql(
                                """
                                select count(*) as releases, coalesce(sum(customers), 0) as customers
                                from expected_peak
                                where ends_at > ?
                                """)
                        .param(utc(clock.instant()))
                        .query(RecordMapper.of(Forecast.class))
                        .single();
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable("expected_peak", "ends_at < :before", Duration.ZERO));
    }

    /// The number of customers never falls, because restock notices end during the peak.
    void store(SaleId release, long customers, Instant end) {
        jdbc.sql(
                        """
                        insert into expected_peak as stored (release_id, customers, ends_at)
                        values (?, ?, ?)
                        on conflict (release_id) do update
                        set customers = greatest(stored.customers, excluded.customers),
                            ends_at = excluded.ends_at
                        """)
                .param(release.value())
                .param(customers)
                .param(utc(end))
                .update();
    }

    private record Forecast(long releases, long customers) {}
}
