package com.winemall.notification.sending;

import com.winemall.notification.content.MailKind;
import com.winemall.notification.mail.MailStatus;
import com.winemall.notification.provider.SendResult;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/// Counts attempts to send mails by result, and times the calls to the provider.
@Component
class MailMetrics {

    /// The names of the counters, by the mail's status after the attempt.
    private static final Map<MailStatus, String> COUNTERS =
            Map.of(
                    MailStatus.SENT, "winemall.mail.sent",
                    MailStatus.PENDING, "winemall.mail.postponed",
                    MailStatus.FAILED, "winemall.mail.failed",
                    MailStatus.IN_DOUBT, "winemall.mail.doubtful");

    private final MeterRegistry meters;
    private final Timer calls;

    /// Alerts only detect increases, so each counter has to exist before its first mail.
    MailMetrics(MeterRegistry meters) {
        this.meters = meters;
        this.calls = meters.timer("winemall.mail.call");
        for (var kind : MailKind.NAMES) {
            COUNTERS.keySet().forEach(status -> counter(status, kind));
        }
    }

    SendResult timed(Supplier<SendResult> call) {
        return Objects.requireNonNull(calls.record(call));
    }

    void count(MailStatus result, String kind) {
        counter(result, kind).increment();
    }

    private Counter counter(MailStatus result, String kind) {
        return meters.counter(Objects.requireNonNull(COUNTERS.get(result)), "kind", kind);
    }
}
