package com.winemall.order.payments.refund;

import com.winemall.order.orders.Refunds;
import com.winemall.order.orders.core.refunds.RefundState;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Metrics of refunds that customers still wait for. They are counted in the database, so all
/// instances report the same values.
@Component
class RefundGauges {

    private final Refunds refunds;
    private final Clock clock;
    private volatile List<Refunds.Waiting> latest = List.of();

    RefundGauges(Refunds refunds, Clock clock, MeterRegistry meters) {
        this.refunds = refunds;
        this.clock = clock;
        for (var state : RefundState.values()) {
            if (!state.isPaid()) {
                Gauge.builder("winemall.payment.refunds", () -> of(state, Refunds.Waiting::refunds))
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

    @Scheduled(fixedDelayString = "15s")
    void count() {
        latest = refunds.waiting();
    }

    private double of(RefundState state, ToDoubleFunction<Refunds.Waiting> value) {
        return latest.stream().filter(it -> it.state() == state).mapToDouble(value).sum();
    }

    private double age(Refunds.Waiting waiting) {
        return Duration.between(waiting.oldest(), clock.instant()).toSeconds();
    }
}
