package com.winemall.order.payments.reconciliation;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// The metric of open differences. They are counted in the database, so all instances report the
/// same value.
@Component
class DifferenceGauges {

    private final PaymentDifferences differences;
    private volatile long open;

    DifferenceGauges(PaymentDifferences differences, MeterRegistry meters) {
        this.differences = differences;
        Gauge.builder("winemall.payment.differences", () -> open)
                .description(
                        "differences from the provider's ledger that are neither settled nor acknowledged")
                .register(meters);
    }

    @Scheduled(fixedDelayString = "15s")
    void count() {
        open = differences.open().size();
    }
}
