package com.winemall.firstcome.pool;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// What happened to the arrivals at a pool.
///
/// @param totals by code: `requests`, `admitted`, `soldOut`, `duplicates`, `waiting`, `queued`, and
///   codes of the pool's owner
/// @param series the seconds with at least one count, in order
public record PoolStatistics(Map<String, Long> totals, List<Second> series) {

    @Schema(name = "PoolSecond")
    public record Second(Instant at, Map<String, Long> counts) {}
}
