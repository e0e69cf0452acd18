package com.winemall.starter.database.dataloss;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.UUID;

/// The database lacks transactions that it had confirmed, after a failover or a restore. Both times
/// are those of the database's clock.
///
/// @param lostAfter the transactions that were committed before this moment are still there
/// @param noticedAt when the service noticed the loss; all lost transactions are older
@Schema(name = "Rewind")
public record DataLoss(UUID id, Instant lostAfter, Instant noticedAt) {}
