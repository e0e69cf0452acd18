package com.winemall.order.sales.web;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.winemall.firstcome.pool.PoolStatistics;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// @param totals by name, including those that are 0
/// @param series one entry for each second with a count
record StatisticsView(@JsonAnyGetter Map<String, Long> totals, List<Second> series) {

    private static final List<String> NAMES =
            List.of(
                    "requests",
                    "admitted",
                    "soldOut",
                    "duplicates",
                    "ineligible",
                    "waiting",
                    "queued",
                    "paid",
                    "timedOut",
                    "cancelled");

    static StatisticsView of(PoolStatistics counted) {
        Map<String, Long> totals = new LinkedHashMap<>();
        NAMES.forEach(name -> totals.put(name, 0L));
        totals.putAll(counted.totals());
        return new StatisticsView(
                totals,
                counted.series().stream()
                        .map(second -> new Second(second.at(), second.counts()))
                        .toList());
    }

    /// @param counts without those that are 0
    record Second(Instant at, @JsonAnyGetter Map<String, Long> counts) {}
}
