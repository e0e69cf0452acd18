package com.winemall.orchestrator.databases;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param monitored whether a backup container reports to the table `backup_status`
/// @param delayMax the age of that report, or of the archived WAL, at which backups are stale
@ConfigurationProperties("winemall.backup")
record BackupSettings(
        @DefaultValue("false") boolean monitored, @DefaultValue("10m") Duration delayMax) {}
