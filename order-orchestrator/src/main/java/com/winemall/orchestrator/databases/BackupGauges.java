package com.winemall.orchestrator.databases;

import com.winemall.starter.jobs.GaugePoller;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Objects;
import org.springframework.stereotype.Component;

/// The metrics behind the alerts `BackupStale` and `DiskFilling`. They exist only if backups are
/// monitored.
@Component
class BackupGauges {

    BackupGauges(
            BackupRepository backups,
            BackupSettings settings,
            GaugePoller gauges,
            MeterRegistry meters) {
        if (!settings.monitored()) {
            return;
        }
        var status =
                gauges.poll(
                        GaugePoller.INTERVAL,
                        new BackupStatus(true, false, null, null, null),
                        backups::status);
        Gauge.builder("winemall.backup.stale", () -> status.get().stale() ? 1 : 0)
                .description("1 while the backups or their report are out of date")
                .register(meters);
        Gauge.builder(
                        "winemall.disk.used.ratio",
                        () -> Objects.requireNonNullElse(status.get().diskUsedPercent(), 0) / 100.0)
                .description("usage of the fuller of the database's and the backups' disks")
                .register(meters);
    }
}
