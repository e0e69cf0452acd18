package com.winemall.notification.mail;

import com.winemall.notification.content.MailKind;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Metrics of mails that are not sent yet. They are counted in the database, so all instances
/// report the same values.
@Component
class MailGauges {

    private static final MailQueries.Waiting NONE = new MailQueries.Waiting(0, Duration.ZERO);

    private final MailQueries queries;

    private volatile Map<MailKind, MailQueries.Waiting> waiting = Map.of();
    private volatile long withoutAddress;
    private volatile long inDoubt;

    MailGauges(MailQueries queries, MeterRegistry meters) {
        this.queries = queries;
        for (var kind : MailKind.values()) {
            Gauge.builder("winemall.mail.waiting", () -> waiting(kind).mails())
                    .tag("kind", kind.name())
                    .register(meters);
            Gauge.builder("winemall.mail.oldest.age", () -> waiting(kind).oldestAge().toSeconds())
                    .baseUnit("seconds")
                    .tag("kind", kind.name())
                    .register(meters);
        }
        Gauge.builder("winemall.mail.without.address", () -> withoutAddress).register(meters);
        Gauge.builder("winemall.mail.in.doubt", () -> inDoubt).register(meters);
    }

    @Scheduled(fixedDelay = 15, timeUnit = TimeUnit.SECONDS)
    void count() {
        waiting = queries.waiting();
        withoutAddress = queries.count(MailQueries.Filter.of(MailStatus.WAITING_FOR_ADDRESS));
        inDoubt = queries.count(MailQueries.Filter.of(MailStatus.IN_DOUBT));
    }

    private MailQueries.Waiting waiting(MailKind kind) {
        return waiting.getOrDefault(kind, NONE);
    }
}
