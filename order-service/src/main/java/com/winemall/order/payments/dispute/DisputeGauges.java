package com.winemall.order.payments.dispute;

import com.winemall.order.orders.Disputes;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// The metric of open disputes. They are counted in the database, so all instances report the same
/// value.
@Component
class DisputeGauges {

    private final Disputes disputes;
    private volatile long open;

    DisputeGauges(Disputes disputes, MeterRegistry meters) {
        this.disputes = disputes;
        Gauge.builder("winemall.payment.disputes", () -> open)
                .description("disputes that are not decided")
                .register(meters);
    }

    @Scheduled(fixedDelayString = "15s")
    void count() {
        open = disputes.count(null);
    }
}
