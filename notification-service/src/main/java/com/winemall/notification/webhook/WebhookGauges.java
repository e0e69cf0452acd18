package com.winemall.notification.webhook;

import com.winemall.starter.jobs.GaugePoller;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// An endpoint counts as failing while an event that it did not accept waits for another attempt.
@Component
class WebhookGauges {

    WebhookGauges(JdbcClient jdbc, GaugePoller gauges, MeterRegistry meters) {
        var failing = gauges.poll(Duration.ofMinutes(1), 0L, () -> countFailing(jdbc));
        Gauge.builder("winemall.webhook.endpoints.failing", failing).register(meters);
    }

    private static long countFailing(JdbcClient jdbc) {
        return jdbc.sql(
                        """
                        select count(*) from webhook_endpoint e
                        where active
                          and exists (select from webhook_delivery d
                                      where d.endpoint_id = e.id and d.status = 'PENDING'
                                        and d.attempts > 0)
                        """)
                .query(Long.class)
                .single();
    }
}
