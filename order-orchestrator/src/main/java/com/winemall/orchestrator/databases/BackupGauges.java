package com.winemall.orchestrator.databases;

import com.winemall.settings.CurrentSettings;
import com.winemall.settings.installation.BackupSettings;
import com.winemall.settings.installation.TrialMode;
import com.winemall.starter.jobs.GaugePoller;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Objects;
import org.springframework.stereotype.Component;

/// The metrics behind the alerts `BackupStale`, `BackupNotOffSite` and `DiskFilling`. They exist
/// only if backups are monitored.
@Component
class BackupGauges {

    BackupGauges(
            BackupRepository backups,
            BackupSettings settings,
            CurrentSettings shop,
            TrialMode trial,
            GaugePoller gauges,
            MeterRegistry meters) {
        if (!settings.monitored()) {
            return;
        }
        var status =
                gauges.poll(
                        GaugePoller.INTERVAL,
                        new BackupStatus(true, false, null, null, null, null),
                        backups::status);
        Gauge.builder("winemall.backup.stale", () -> status.get().stale() ? 1 : 0)
                .description("1 while the backups or their report are out of date")
                .register(meters);
        Gauge.builder(
                        "winemall.backup.off.site.missing",
                        () -> isSelling(shop, trial) && status.get().lacksOffSiteCopy() ? 1 : 0)
                .description("1 while a live shop has no off-site backup and has not declined one")
                .register(meters);
        Gauge.builder(
                        "winemall.disk.used.ratio",
                        () -> Objects.requireNonNullElse(status.get().diskUsedPercent(), 0) / 100.0)
                .description("usage of the fuller of the database's and the backups' disks")
                .register(meters);
    }

    /// Before that, the launch checklist asks for the copy.
    private static boolean isSelling(CurrentSettings shop, TrialMode trial) {
        return !trial.trial() && shop.get().opening().open();
    }
}
