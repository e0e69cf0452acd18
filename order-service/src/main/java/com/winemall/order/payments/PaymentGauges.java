package com.winemall.order.payments;

import com.winemall.order.orders.Payments;
import com.winemall.order.orders.Payments.UnderWay;
import com.winemall.order.orders.core.payments.PaymentStatus;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Metrics of payments under way. They are counted in the database, so all instances report the
/// same values.
@Component
class PaymentGauges {

    /// Payments in other statuses wait for the saga or are finished.
    private static final Set<PaymentStatus> AT_THE_PROVIDER =
            EnumSet.of(PaymentStatus.AUTHORIZING, PaymentStatus.CAPTURING, PaymentStatus.RETURNING);

    private final Payments payments;
    private final Clock clock;

    private volatile Map<PaymentStatus, UnderWay> latest = Map.of();

    PaymentGauges(Payments payments, Clock clock, MeterRegistry meters) {
        this.payments = payments;
        this.clock = clock;
        for (var status : AT_THE_PROVIDER) {
            Gauge.builder("winemall.payment.under.way", () -> of(status, UnderWay::payments))
                    .description("payments that the provider has to be called for")
                    .tag("status", status.name())
                    .register(meters);
            Gauge.builder("winemall.payment.unanswered", () -> of(status, UnderWay::unanswered))
                    .description("those whose last call had no answer")
                    .tag("status", status.name())
                    .register(meters);
            Gauge.builder("winemall.payment.oldest.age", () -> of(status, this::age))
                    .description("time since the first of them last changed")
                    .baseUnit("seconds")
                    .tag("status", status.name())
                    .register(meters);
        }
    }

    @Scheduled(fixedDelayString = "5s")
    void count() {
        latest =
                payments.underWay().stream()
                        .collect(Collectors.toMap(UnderWay::status, underWay -> underWay));
    }

    private double of(PaymentStatus status, ToDoubleFunction<UnderWay> value) {
        var underWay = latest.get(status);
        return underWay == null ? 0 : value.applyAsDouble(underWay);
    }

    private double age(UnderWay underWay) {
        return Duration.between(underWay.oldest(), clock.instant()).toMillis() / 1000.0;
    }
}
