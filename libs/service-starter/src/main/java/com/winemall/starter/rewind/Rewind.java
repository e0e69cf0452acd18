package com.winemall.starter.rewind;

import java.time.Instant;
import java.util.UUID;

/// The database went back in time: it lacks transactions that it had confirmed. Both times are
/// those of the database's clock.
///
/// @param lostAfter the transactions that were committed before this moment are still there
/// @param noticedAt when the service noticed the loss; all lost transactions are older
public record Rewind(UUID id, Instant lostAfter, Instant noticedAt) {}
