package com.winemall.notification.bounce;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.notification.email.EmailId;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.sending.BounceListener;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Suppresses addresses and records the feedback on the email. The ids of SNS messages are stored
/// for as long as the messages are accepted, so that a replayed message cannot bring back a lifted
/// suppression.
@Component
class FeedbackHandler implements BounceListener, RetentionPolicyProvider {

    private static final Logger log = LoggerFactory.getLogger(FeedbackHandler.class);

    private final JdbcClient jdbc;
    private final IdGenerator ids;
    private final EmailRepository emails;
    private final BounceStreakRepository streak;
    private final MeterRegistry meters;
    private final Clock clock;

    FeedbackHandler(
            JdbcClient jdbc,
            IdGenerator ids,
            EmailRepository emails,
            BounceStreakRepository streak,
            MeterRegistry meters,
            Clock clock) {
        this.jdbc = jdbc;
        this.ids = ids;
        this.emails = emails;
        this.streak = streak;
        this.meters = meters;
        this.clock = clock;
        // Alerts only detect increases, so each counter has to exist before the first report.
        for (var kind : EmailFeedback.Kind.values()) {
            counter(kind);
        }
    }

    /// @return false if the message was handled before
    @Transactional
    public boolean handle(String messageId, EmailFeedback feedback) {
        int added =
                jdbc.sql(
                                """
                                insert into sns_message (id, received_at)
                                values (:id, :now)
                                on conflict (id) do nothing
                                """)
                        .param("now", utc(clock.instant()))
                        .param("id", messageId)
                        .update();
        if (added == 0) {
            return false;
        }
        apply(feedback);
        return true;
    }

    @Override
    @Transactional
    public boolean bounced(EmailId email, String address, String reason) {
        streak.lock();
        if (streak.isOutage()) {
            return false;
        }
        apply(
                new EmailFeedback(
                        EmailFeedback.Kind.PERMANENT_BOUNCE,
                        List.of(address),
                        "bounced: " + reason,
                        email));
        if (!streak.isOutage()) {
            return true;
        }
        int lifted = streak.liftAll();
        log.atError()
                .addKeyValue("reason", reason)
                .addKeyValue("liftedSuppressions", lifted)
                .log("several domains bounced in a row; check the email server's settings");
        return false;
    }

    private void apply(EmailFeedback feedback) {
        int suppressed =
                switch (feedback.kind()) {
                    case PERMANENT_BOUNCE -> suppress(feedback, "BOUNCE");
                    case COMPLAINT -> suppress(feedback, "COMPLAINT");
                    case TRANSIENT_BOUNCE -> 0;
                };
        if (feedback.email() != null) {
            emails.addFeedback(feedback.email(), feedback.detail());
        }
        counter(feedback.kind()).increment();
        log.atWarn()
                .addKeyValue("kind", feedback.kind())
                .addKeyValue("emailId", feedback.email())
                .addKeyValue("suppressedAddresses", suppressed)
                .log("bounce or complaint received");
    }

    /// @return how many addresses were not suppressed before
    private int suppress(EmailFeedback feedback, String cause) {
        var addresses =
                feedback.addresses().stream()
                        .map(address -> address.strip().toLowerCase(Locale.ROOT))
                        .distinct()
                        .toList();
        return jdbc.sql(
                        """
                        insert into email_suppression (id, address, cause, detail, email_id, since)
                        select id, address, :cause, :detail, :email, :now
                        from unnest(:ids::uuid[], :addresses::text[]) as reported (id, address)
                        order by address
                        on conflict (address) where lifted_at is null do nothing
                        """)
                .param("ids", texts(addresses, _ -> ids.next()))
                .param("addresses", texts(addresses, address -> address))
                .param("now", utc(clock.instant()))
                .param("cause", cause)
                .param("detail", feedback.detail())
                .param("email", feedback.email() == null ? null : feedback.email().value())
                .update();
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable(
                        "sns_message",
                        "received_at < :before",
                        SnsMessageVerifier.AGE_MAX.multipliedBy(2)));
    }

    private Counter counter(EmailFeedback.Kind kind) {
        return meters.counter("winemall.email.feedback", "kind", kind.name());
    }
}
