package com.winemall.order.sales.release;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.winemall.firstcome.pool.PoolStatistics;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A release's statistics. Each counter's total is an additional property.
///
/// @param totals the totals by counter name, including zeros, and `unitsSold`
/// @param series the time series, with one element for each second with activity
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

    static StatisticsView of(PoolStatistics counted, long unitsSold) {
        Map<String, Long> totals = new LinkedHashMap<>();
        NAMES.forEach(name -> totals.put(name, 0L));
        totals.putAll(counted.totals());
        totals.put("unitsSold", unitsSold);
        return new StatisticsView(
                totals,
                counted.series().stream()
                        .map(second -> new Second(second.at(), second.counts()))
                        .toList());
    }

    /// A release's activity in one second. Each non-zero counter is an additional property.
    ///
    /// @param at the start of the second
    /// @param counts the non-zero counts by counter name
    record Second(Instant at, @JsonAnyGetter Map<String, Long> counts) {}
}
