package com.winemall.order.orders.disputes;

import com.winemall.starter.jobs.GaugePoller;
import org.springframework.stereotype.Component;

/// The metric of open disputes.
@Component
class DisputeGauges {

    DisputeGauges(DisputeRepository disputes, GaugePoller gauges) {
        gauges.count(
                "winemall.payment.disputes",
                "disputes that are not decided",
                () -> disputes.count(null));
    }
}
