package com.winemall.notification.mail;

import com.winemall.notification.content.MailKind;
import com.winemall.starter.jobs.GaugePoller;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/// Metrics of mails that are not sent yet.
@Component
class MailGauges {

    private static final MailQueryRepository.Waiting NONE =
            new MailQueryRepository.Waiting(0, Duration.ZERO);

    private final Supplier<Map<MailKind, MailQueryRepository.Waiting>> waiting;

    MailGauges(MailQueryRepository queries, GaugePoller gauges, MeterRegistry meters) {
        this.waiting = gauges.poll(GaugePoller.INTERVAL, Map.of(), queries::waiting);
        for (var kind : MailKind.values()) {
            Gauge.builder("winemall.mail.waiting", () -> waiting(kind).mails())
                    .tag("kind", kind.name())
                    .register(meters);
            Gauge.builder("winemall.mail.oldest.age", () -> waiting(kind).oldestAge().toSeconds())
                    .baseUnit("seconds")
                    .tag("kind", kind.name())
                    .register(meters);
        }
        gauges.count(
                "winemall.mail.without.address",
                "mails that wait for their customer's address",
                () -> queries.count(MailQueryRepository.Filter.of(MailStatus.WAITING_FOR_ADDRESS)));
        gauges.count(
                "winemall.mail.in.doubt",
                "mails that may or may not have been sent",
                () -> queries.count(MailQueryRepository.Filter.of(MailStatus.IN_DOUBT)));
    }

    private MailQueryRepository.Waiting waiting(MailKind kind) {
        return waiting.get().getOrDefault(kind, NONE);
    }
}
