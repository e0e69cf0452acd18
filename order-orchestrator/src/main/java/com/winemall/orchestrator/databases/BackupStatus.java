package com.winemall.orchestrator.databases;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The state of the database backups.
///
/// @param monitored whether this installation reports its backups to the shop
/// @param stale whether backups are monitored and out of date
/// @param lastBackupAt when the last base backup ended; absent if there is none
/// @param archivedUntil when changes were last archived, which is the latest time that a restore
///   can reach; absent if none were
/// @param diskUsedPercent the usage of the fuller of the database's and the backups' disks; absent
///   until it is reported
/// @param offSite whether the backups have a copy that survives the loss of the server; absent if
///   they are not monitored
record BackupStatus(
        boolean monitored,
        boolean stale,
        @Nullable Instant lastBackupAt,
        @Nullable Instant archivedUntil,
        @Nullable Integer diskUsedPercent,
        @Nullable OffSiteCopy offSite) {

    enum OffSiteCopy {
        PRESENT,
        /// There is no copy, and the owner has accepted that.
        DECLINED,
        MISSING
    }

    boolean lacksOffSiteCopy() {
        return offSite == OffSiteCopy.MISSING;
    }
}
