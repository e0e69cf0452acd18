package com.winemall.orchestrator.databases;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The state of the database backups.
///
/// @param monitored whether this installation reports its backups to the shop
/// @param stale whether backups are monitored and out of date
/// @param lastBackupAt when the last good base backup ended; absent if there is none
/// @param archivedUntil when changes were last archived, which is the latest time that a restore
///   can reach; absent if none were
/// @param diskUsedPercent the usage of the fuller of the database's and the backups' disks; absent
///   until it is reported
record BackupStatus(
        boolean monitored,
        boolean stale,
        @Nullable Instant lastBackupAt,
        @Nullable Instant archivedUntil,
        @Nullable Integer diskUsedPercent) {}
