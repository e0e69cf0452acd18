package com.winemall.order.orders.refunds;

import com.winemall.order.orders.core.refunds.RefundState;
import com.winemall.starter.jobs.GaugePoller;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.springframework.stereotype.Component;

/// Metrics of refunds that customers still wait for.
@Component
class RefundGauges {

    private final Clock clock;
    private final Supplier<List<RefundRepository.OpenRefunds>> latest;

    RefundGauges(RefundRepository refunds, Clock clock, GaugePoller gauges, MeterRegistry meters) {
        this.latest = gauges.poll(GaugePoller.INTERVAL, List.of(), refunds::countOpenByState);
        this.clock = clock;
        for (var state : RefundState.values()) {
            if (!state.isPaid()) {
                Gauge.builder(
                                "winemall.payment.refunds",
                                () -> of(state, RefundRepository.OpenRefunds::refunds))
                        .description("refunds that customers wait for")
                        .tag("state", state.name())
                        .register(meters);
                Gauge.builder("winemall.payment.refunds.oldest.age", () -> of(state, this::age))
                        .description("time since the first of them got its state")
                        .baseUnit("seconds")
                        .tag("state", state.name())
                        .register(meters);
            }
        }
    }

    private double of(RefundState state, ToDoubleFunction<RefundRepository.OpenRefunds> value) {
        return latest.get().stream().filter(it -> it.state() == state).mapToDouble(value).sum();
    }

    private double age(RefundRepository.OpenRefunds waiting) {
        return Duration.between(waiting.oldest(), clock.instant()).toSeconds();
    }
}
