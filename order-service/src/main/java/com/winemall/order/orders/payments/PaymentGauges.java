package com.winemall.order.orders.payments;

import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.payments.PaymentRepository.InFlightPayments;
import com.winemall.starter.jobs.GaugePoller;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.springframework.stereotype.Component;

/// Metrics of payments in flight.
@Component
class PaymentGauges {

    /// Payments in other statuses wait for the saga or are finished.
    private static final Set<PaymentStatus> AT_THE_PROVIDER =
            EnumSet.of(PaymentStatus.AUTHORIZING, PaymentStatus.CAPTURING, PaymentStatus.RETURNING);

    private final Clock clock;

    private final Supplier<List<InFlightPayments>> latest;

    PaymentGauges(
            PaymentRepository payments, Clock clock, GaugePoller gauges, MeterRegistry meters) {
        this.latest = gauges.poll(Duration.ofSeconds(5), List.of(), payments::countInFlight);
        this.clock = clock;
        for (var status : AT_THE_PROVIDER) {
            Gauge.builder(
                            "winemall.payment.in.flight",
                            () -> of(status, InFlightPayments::payments))
                    .description("payments with a pending provider request")
                    .tag("status", status.name())
                    .register(meters);
            Gauge.builder("winemall.payment.retrying", () -> of(status, InFlightPayments::retrying))
                    .description("payments whose last provider request got no response")
                    .tag("status", status.name())
                    .register(meters);
            Gauge.builder("winemall.payment.oldest.age", () -> of(status, this::age))
                    .description("time since the first of them last changed")
                    .baseUnit("seconds")
                    .tag("status", status.name())
                    .register(meters);
        }
    }

    private double of(PaymentStatus status, ToDoubleFunction<InFlightPayments> value) {
        return latest.get().stream().filter(it -> it.status() == status).mapToDouble(value).sum();
    }

    private double age(InFlightPayments inFlight) {
        return Duration.between(inFlight.oldest(), clock.instant()).toMillis() / 1000.0;
    }
}
