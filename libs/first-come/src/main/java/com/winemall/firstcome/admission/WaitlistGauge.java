package com.winemall.firstcome.admission;

import com.winemall.starter.jobs.GaugePoller;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Reports how many people wait on the waitlists of all pools.
public class WaitlistGauge {

    WaitlistGauge(JdbcClient jdbc, GaugePoller gauges) {
        gauges.count(
                "winemall.pool.waiting",
                "people on the waitlists of all pools",
                () ->
                        jdbc.sql("select count(*) from admission where state = 'WAITLISTED'")
                                .query(Long.class)
                                .single());
    }
}
