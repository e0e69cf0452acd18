package com.winemall.orchestrator.databases;

import com.winemall.settings.installation.BackupSettings;
import com.winemall.starter.database.jdbc.RecordMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads the backup container's report. Its times are compared with the database's clock, which
/// wrote them.
@Repository
class BackupRepository {

    private final JdbcClient jdbc;
    private final BackupSettings settings;

    BackupRepository(JdbcClient jdbc, BackupSettings settings) {
        this.jdbc = jdbc;
        this.settings = settings;
    }

    /// Base backups are daily. A new shop has an hour for its first one.
    BackupStatus status() {
        return jdbc.sql(
                        """
                        select :monitored as monitored,
                               :monitored and now() > least(
                                   coalesce(reported_at, created_at) + :delayMax::interval,
                                   coalesce(archived_until, created_at) + :delayMax::interval,
                                   coalesce(last_backup_at + interval '26 hours',
                                            created_at + interval '1 hour')) as stale,
                               last_backup_at, archived_until, disk_used_percent,
                               case when not :monitored then null
                                    when has_off_site_copy then 'PRESENT'
                                    when :declined then 'DECLINED'
                                    else 'MISSING' end as off_site
                        from backup_status
                        """)
                .param("monitored", settings.monitored())
                .param("declined", settings.offSiteDeclined())
                .param("delayMax", settings.delayMax().toString())
                .query(RecordMapper.of(BackupStatus.class))
                .single();
    }
}
