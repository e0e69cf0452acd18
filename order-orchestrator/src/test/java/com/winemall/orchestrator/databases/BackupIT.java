package com.winemall.orchestrator.databases;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.orchestrator.OrchestratorServiceTest;
import com.winemall.settings.InitialSettings;
import com.winemall.settings.installation.BackupSettings;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.settings.installation.TrialMode;
import com.winemall.settings.sections.Opening;
import com.winemall.starter.jobs.GaugePoller;
import com.winemall.test.TestTokens;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.test.web.servlet.client.RestTestClient;

@OrchestratorServiceTest
class BackupIT {

    private static final BackupSettings MONITORED =
            new BackupSettings(true, Duration.ofMinutes(10), false);

    private final RestTestClient http;
    private final JdbcClient jdbc;

    BackupIT(@LocalServerPort int port, JdbcClient jdbc) {
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.jdbc = jdbc;
    }

    @ParameterizedTest
    @CsvSource({
        "30 days, 1 min,  25 hours, 1 min,  0",
        "30 days, 11 min, 1 hour,   1 min,  1",
        "30 days, 1 min,  1 hour,   11 min, 1",
        "30 days, 1 min,  27 hours, 1 min,  1",
        "9 min,   ,       ,         ,       0",
        "11 min,  ,       ,         ,       1",
        "59 min,  1 min,  ,         1 min,  0",
        "61 min,  1 min,  ,         1 min,  1"
    })
    void backups_are_stale_if_the_report_the_base_backup_or_the_archive_is_old(
            String installed,
            @Nullable String reported,
            @Nullable String backup,
            @Nullable String archived,
            double stale) {
        report(installed, reported, backup, archived);

        var meters = pollGauges(MONITORED, true, false);

        assertThat(meters.get("winemall.backup.stale").gauge().value()).isEqualTo(stale);
        assertThat(meters.get("winemall.disk.used.ratio").gauge().value()).isEqualTo(0.85);
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, true,  false, MISSING,  1",
        "true,  false, true,  false, PRESENT,  0",
        "true,  true,  true,  false, PRESENT,  0",
        "false, true,  true,  false, DECLINED, 0",
        "false, false, false, false, MISSING,  0",
        "false, false, true,  true,  MISSING,  0"
    })
    void an_open_live_shop_is_alerted_unless_it_has_or_has_declined_an_off_site_copy(
            boolean hasCopy,
            boolean declined,
            boolean open,
            boolean trial,
            BackupStatus.OffSiteCopy offSite,
            double missing) {
        jdbc.sql("update backup_status set has_off_site_copy = ?").param(hasCopy).update();
        var settings = new BackupSettings(true, MONITORED.delayMax(), declined);

        var meters = pollGauges(settings, open, trial);

        assertThat(new BackupRepository(jdbc, settings).status().offSite()).isEqualTo(offSite);
        assertThat(meters.get("winemall.backup.off.site.missing").gauge().value())
                .isEqualTo(missing);
    }

    @Test
    void backups_that_are_not_monitored_lack_no_copy() {
        http.get()
                .uri("/lookups/backups/off-site-missing")
                .header(ServiceKeys.HEADER, TestTokens.SERVICE_KEY)
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody(Boolean.class)
                .isEqualTo(false);
    }

    @Test
    void backups_that_are_not_monitored_are_never_stale() {
        report("30 days", "2 days", "2 days", null);

        http.get()
                .uri("/api/databases/backup")
                .header(
                        "Authorization",
                        "Bearer " + TestTokens.admin(new CustomerId(UUID.randomUUID())))
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody(String.class)
                .value(body ->
                        assertThat(body)
                                .contains("\"monitored\":false", "\"stale\":false", "lastBackupAt")
                                .doesNotContain("archivedUntil", "offSite"));
    }

    private MeterRegistry pollGauges(BackupSettings settings, boolean open, boolean trial) {
        var meters = new SimpleMeterRegistry();
        var gauges = new GaugePoller(meters);
        var shop = InitialSettings.of(Map.of()).with(new Opening(open));
        var backups = new BackupRepository(jdbc, settings);
        var _ =
                new BackupGauges(
                        backups, settings, () -> shop, new TrialMode(trial), gauges, meters);
        var tasks = new ScheduledTaskRegistrar();
        gauges.configureTasks(tasks);
        tasks.getFixedDelayTaskList().forEach(task -> task.getRunnable().run());
        return meters;
    }

    /// Each argument is an age.
    private void report(
            String installed,
            @Nullable String reported,
            @Nullable String backup,
            @Nullable String archived) {
        jdbc.sql(
                        """
                        update backup_status
                        set created_at = now() - ?::interval, reported_at = now() - ?::interval,
                            last_backup_at = now() - ?::interval, archived_until = now() - ?::interval,
                            disk_used_percent = 85
                        """)
                .params(installed, reported, backup, archived)
                .update();
    }
}
