package com.winemall.firstcome.pool;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/// The request statistics of a release or coupon campaign.
///
/// @param totals the counts by code: `requests`, `admitted`, `soldOut`, `duplicates`, `waiting`,
///   `queued`, and codes specific to releases or campaigns
/// @param series the per-second counts in chronological order, omitting seconds without activity
public record PoolStatistics(Map<String, Long> totals, List<PoolSecond> series) {

    /// The request counts for one second.
    ///
    /// @param at the start of the second
    /// @param counts the counts by code, as in `totals`
    public record PoolSecond(Instant at, Map<String, Long> counts) {}
}
