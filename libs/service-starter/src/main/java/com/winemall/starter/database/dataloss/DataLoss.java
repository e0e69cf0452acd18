package com.winemall.starter.database.dataloss;

import java.time.Instant;
import java.util.UUID;

/// A loss of committed transactions after a database failover or restore. Both times use the
/// database's clock.
///
/// @param id the data loss ID
/// @param lostAfter the time before which all committed transactions are intact
/// @param noticedAt when the service detected the loss; all lost transactions are older
public record DataLoss(UUID id, Instant lostAfter, Instant noticedAt) {}
