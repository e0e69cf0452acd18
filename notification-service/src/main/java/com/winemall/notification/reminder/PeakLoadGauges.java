package com.winemall.notification.reminder;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.SaleId;
import com.winemall.notification.email.SendingLimitCache;
import com.winemall.notification.lookup.LookupClient;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.clients.api.SaleLookup;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.GaugePoller;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.web.ProblemException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Reports to an autoscaler the releases that are about to open or are being paid. They are stored
/// in `expected_peak`, so that all instances report the same, also while order-service is too busy
/// to respond, and after a release has ended and its reminders are deleted.
@Component
public class PeakLoadGauges implements RetentionPolicyProvider {

    private static final Logger log = LoggerFactory.getLogger(PeakLoadGauges.class);

    private final JdbcClient jdbc;
    private final ReminderRepository reminders;
    private final LookupClient lookups;
    private final SendingLimitCache limits;
    private final CurrentSettings currentSettings;
    private final Clock clock;

    private volatile Forecast forecast = new Forecast(0, 0);

    PeakLoadGauges(
            JdbcClient jdbc,
            ReminderRepository reminders,
            LookupClient lookups,
            SendingLimitCache limits,
            CurrentSettings currentSettings,
            Clock clock,
            GaugePoller gauges,
            MeterRegistry meters) {
        this.jdbc = jdbc;
        this.reminders = reminders;
        this.lookups = lookups;
        this.limits = limits;
        this.currentSettings = currentSettings;
        this.clock = clock;
        Gauge.builder("winemall.peak.releases", () -> forecast.releases()).register(meters);
        Gauge.builder("winemall.peak.customers", () -> forecast.customers()).register(meters);
        gauges.refresh(GaugePoller.INTERVAL, this::count);
    }

    @Scheduled(initialDelay = 30, fixedDelay = 30, timeUnit = TimeUnit.SECONDS)
    public void forecast() {
        try {
            lookups.currentReleases().stream().filter(it -> !it.over()).forEach(this::storeIfNear);
        } catch (ProblemException _) {
            // LookupClient has logged the cause.
            log.warn("lookup of upcoming releases failed; keeping the last forecast");
        }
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

    private void storeIfNear(SaleLookup release) {
        long customers = reminders.countSubscribers(release.id(), release.wines());
        new ReminderPlan(release, limits.timeToSend(customers), clock.instant())
                .peakUntil(currentSettings.get().timesToPay().paymentWindow())
                .ifPresent(end -> store(release.id(), customers, end));
    }

    /// The number of customers never falls, because restock notices end during the peak.
    private void store(SaleId release, long customers, Instant end) {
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
