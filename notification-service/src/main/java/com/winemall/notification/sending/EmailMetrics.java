package com.winemall.notification.sending;

import com.winemall.notification.content.EmailKind;
import com.winemall.notification.email.EmailStatus;
import com.winemall.notification.provider.SendResult;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/// Counts attempts to send emails by result, and times the requests to the provider.
@Component
class EmailMetrics {

    /// The names of the counters, by the email's status after the attempt.
    private static final Map<EmailStatus, String> COUNTERS =
            Map.of(
                    EmailStatus.SENT,
                    "winemall.email.sent",
                    EmailStatus.PENDING,
                    "winemall.email.postponed",
                    EmailStatus.FAILED,
                    "winemall.email.failed",
                    EmailStatus.WITHDRAWN,
                    "winemall.email.withdrawn",
                    EmailStatus.IN_DOUBT,
                    "winemall.email.attempts.in.doubt");

    private final MeterRegistry meters;
    private final Timer requests;

    /// Alerts only detect increases, so each counter has to exist before its first email.
    EmailMetrics(MeterRegistry meters) {
        this.meters = meters;
        this.requests = meters.timer("winemall.email.call");
        for (var kind : EmailKind.NAMES) {
            COUNTERS.keySet().forEach(status -> counter(status, kind));
        }
    }

    SendResult timed(Supplier<SendResult> request) {
        return Objects.requireNonNull(requests.record(request));
    }

    void count(EmailStatus result, String kind) {
        counter(result, kind).increment();
    }

    private Counter counter(EmailStatus result, String kind) {
        return meters.counter(Objects.requireNonNull(COUNTERS.get(result)), "kind", kind);
    }
}
