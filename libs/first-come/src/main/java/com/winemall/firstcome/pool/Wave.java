package com.winemall.firstcome.pool;

import java.time.Instant;
import java.util.List;

/// The terms for one person in a pool that opens in waves, such as a release with tiers.
///
/// @param perPerson the purchase limit in units, at most the pool's own limit
/// @param opensAt the opening time for this person, by the Redis clock
/// @param holdbacks the units that are held back for later waves, in the order of their openings
public record Wave(int perPerson, Instant opensAt, List<Holdback> holdbacks) {

    /// @param until when the next wave opens
    public record Holdback(Instant until, long units) {}
}
