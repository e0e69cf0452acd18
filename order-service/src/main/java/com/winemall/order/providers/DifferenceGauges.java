package com.winemall.order.providers;

import com.winemall.starter.jobs.GaugePoller;
import org.springframework.stereotype.Component;

/// The metric of open differences.
@Component
class DifferenceGauges {

    DifferenceGauges(PaymentDifferenceRepository differences, GaugePoller gauges) {
        gauges.count(
                "winemall.payment.differences",
                "differences from the provider's ledger that are neither settled nor acknowledged",
                () -> differences.open().size());
    }
}
