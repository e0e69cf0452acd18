package com.winemall.notification.sending;

import com.winemall.notification.mail.MailPriority;
import com.winemall.notification.mail.MailSettings;
import com.winemall.notification.provider.Email;
import com.winemall.notification.provider.EmailGateway;
import com.winemall.notification.provider.SendResult;
import com.winemall.notification.sending.MailClaimRepository.Attempt;
import com.winemall.starter.database.commit.GroupCommit;
import com.winemall.starter.jobs.LeasedJob;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;
import org.springframework.core.retry.RetryException;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.stereotype.Component;

/// Sends the mails that are due: claims them, stores that the call to the provider starts, calls
/// the provider, and stores the result.
///
/// Neither SES nor SMTP has an idempotency key, or can tell whether a mail was sent. So a mail
/// whose instance crashes during the call, or whose answer is lost, becomes IN_DOUBT, and only an
/// operator sends it again. A mail whose instance crashes before the call is sent when its lease
/// ends.
@Component
class MailDeliveryJob extends LeasedJob<ClaimedMail> {

    static final int CALLS_MAX = 256;

    private static final Logger log = LoggerFactory.getLogger(MailDeliveryJob.class);

    /// Calls start at multiples of this, so that several share a commit.
    private static final Duration TICK = Duration.ofMillis(100);

    private final MailClaimRepository mails;
    private final EmailWriter writer;
    private final List<AttachmentClient> files;
    private final EmailGateway gateway;
    private final BounceListener bounces;
    private final GroupCommit<ClaimedMail, Boolean> starts;
    private final GroupCommit<Attempt, Boolean> results;
    private final MailMetrics metrics;
    private final Backoff backoff;
    private final RetryTemplate retries;

    MailDeliveryJob(
            MailClaimRepository mails,
            EmailWriter writer,
            List<AttachmentClient> files,
            EmailGateway gateway,
            BounceListener bounces,
            GroupCommit<ClaimedMail, Boolean> starts,
            GroupCommit<Attempt, Boolean> results,
            MailSettings settings,
            MailMetrics metrics,
            Clock clock,
            Backoff backoff) {
        super("mails", CALLS_MAX, settings.lease(), clock);
        this.mails = mails;
        this.writer = writer;
        this.files = files;
        this.gateway = gateway;
        this.bounces = bounces;
        this.starts = starts;
        this.results = results;
        this.metrics = metrics;
        this.backoff = backoff;
        this.retries =
                new RetryTemplate(
                        RetryPolicy.builder()
                                .maxRetries(Long.MAX_VALUE)
                                .timeout(settings.lease())
                                .delay(Duration.ofMillis(100))
                                .multiplier(2)
                                .maxDelay(Duration.ofSeconds(1))
                                .build());
    }

    @Override
    public String dueCondition() {
        return """
        exists (select from unnest(array[%s]) as known (priority)
                where (select min(due_at) from mail
                       where status in ('PENDING', 'SENDING') and priority = known.priority)
                      <= greatest(:now, now()))
        """
                .formatted(MailPriority.RANKS);
    }

    @Override
    public boolean isTransactional() {
        return false;
    }

    @Override
    protected List<ClaimedMail> lease(Instant now, Instant until, int max) {
        return mails.claim(max);
    }

    /// The lease has the database's time, and [MailClaimRepository#startSending] checks it.
    @Override
    protected boolean mayCall(Instant leaseEnd) {
        return true;
    }

    @Override
    protected Object idOf(ClaimedMail mail) {
        return mail.id();
    }

    @Override
    protected void call(ClaimedMail mail) {
        try {
            Thread.sleep(TICK.multipliedBy(Math.ceilDiv(mail.sendIn().toNanos(), TICK.toNanos())));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return;
        }
        var email = render(mail);
        if (email == null) {
            finish(mail, null, new SendResult.Failed("could not be rendered"));
            return;
        }
        try {
            var complete = email;
            for (var client : files) {
                complete = complete.with(client.of(mail));
            }
            send(mail, complete);
        } catch (AttachmentClient.UnavailableException e) {
            finish(mail, email, new SendResult.Postponed(String.valueOf(e.getMessage())));
        }
    }

    private void send(ClaimedMail mail, Email email) {
        if (starts.commit(mail) || mails.startSendingAlone(mail)) {
            finish(mail, email, metrics.timed(() -> gateway.send(email)));
        } else {
            logged(mail, Level.WARN)
                    .log("email claim expired before sending, or email was withdrawn");
        }
    }

    private @Nullable Email render(ClaimedMail mail) {
        try {
            return writer.write(mail);
        } catch (RuntimeException e) {
            logged(mail, Level.ERROR).setCause(e).log("email could not be rendered");
            return null;
        }
    }

    /// Stores the result, and retries while the database is down. That is safe until the lease
    /// ends, because no other instance can claim the mail before then.
    private void finish(ClaimedMail mail, @Nullable Email email, SendResult result) {
        var attempt = attempt(mail, email, result);
        try {
            if (!retries.<Boolean>execute(() -> store(attempt))) {
                logged(mail, Level.WARN).log("email result ignored: claimed by another instance");
                return;
            }
        } catch (RetryException e) {
            logged(mail, Level.ERROR).setCause(e).log("email result could not be stored");
            return;
        }
        metrics.count(attempt.status(), mail.kind().name());
        switch (attempt.result()) {
            case SendResult.Sent(var messageId) ->
                    logged(mail, Level.INFO).addKeyValue("messageId", messageId).log("email sent");
            case SendResult.Postponed(var reason) ->
                    logged(mail, Level.WARN)
                            .addKeyValue("attempts", mail.attempts())
                            .addKeyValue("retryIn", attempt.retryIn())
                            .addKeyValue("reason", reason)
                            .log("email not sent; will be retried");
            case SendResult.Failed(var reason) ->
                    logged(mail, Level.ERROR).addKeyValue("reason", reason).log("email failed");
            case SendResult.Bounced(var reason) ->
                    logged(mail, Level.WARN).addKeyValue("reason", reason).log("email bounced");
            case SendResult.InDoubt(var reason) ->
                    logged(mail, Level.WARN)
                            .addKeyValue("reason", reason)
                            .log("email in doubt: the provider may have sent it");
        }
    }

    /// @return whether the mail was still claimed
    private boolean store(Attempt attempt) {
        if (attempt.result() instanceof SendResult.Bounced(var reason)) {
            bounces.bounced(attempt.mail().id(), attempt.mail().recipient().address(), reason);
        }
        return results.commit(attempt) || mails.finishAlone(attempt);
    }

    private Attempt attempt(ClaimedMail mail, @Nullable Email email, SendResult result) {
        var subject = email == null ? null : email.subject();
        var text = email == null ? null : email.textForStaff();
        if (!(result instanceof SendResult.Postponed(var reason))) {
            return new Attempt(mail, subject, text, result, Duration.ZERO);
        }
        if (mail.attempts() >= backoff.attemptsMax()) {
            var failed =
                    new SendResult.Failed(
                            "failed after %d attempts: %s".formatted(mail.attempts(), reason));
            return new Attempt(mail, subject, text, failed, Duration.ZERO);
        }
        var retryIn = backoff.after(mail.attempts(), ThreadLocalRandom.current().nextDouble());
        return new Attempt(mail, subject, text, result, retryIn);
    }

    private static LoggingEventBuilder logged(ClaimedMail mail, Level level) {
        return log.atLevel(level)
                .addKeyValue("mailId", mail.id())
                .addKeyValue("kind", mail.kind())
                .addKeyValue(mail.kind().isAboutOrder() ? "orderId" : "cause", mail.cause());
    }
}
