package com.winemall.settings.installation;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// How the shop watches the backups of Docker Compose (ADR 126).
///
/// @param monitored whether a backup container reports to the table `backup_status`
/// @param delayMax the age of that report, or of the archived WAL, at which backups are stale
/// @param offSiteDeclined whether the owner has chosen to keep the backups only on this server
@ConfigurationProperties("winemall.backup")
public record BackupSettings(
        @DefaultValue("false") boolean monitored,
        @DefaultValue("10m") Duration delayMax,
        @DefaultValue("false") boolean offSiteDeclined) {}
