package com.winemall.notification.sending;

import com.winemall.notification.email.EmailPriority;
import com.winemall.notification.email.EmailSettings;
import com.winemall.notification.provider.EmailGateway;
import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.provider.SendResult;
import com.winemall.notification.sending.EmailClaimRepository.Attempt;
import com.winemall.notification.sending.RequestToPayChecker.Verdict;
import com.winemall.starter.database.commit.GroupCommit;
import com.winemall.starter.jobs.LeasedJob;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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

/// Sends the queued emails that are due. It claims each one, which leases it to this instance for a
/// limited time. Then it renders the email, marks it as submitted, sends it, and stores the result.
///
/// Neither SES nor SMTP has an idempotency key. So after a crash or a lost response, a submitted
/// email becomes IN_DOUBT, and [EmailSweepJob] decides whether to resend it. One that was not
/// submitted yet is retried when its lease expires.
@Component
class EmailDeliveryJob extends LeasedJob<ClaimedEmail> {

    static final int REQUESTS_MAX = 256;

    private static final Logger log = LoggerFactory.getLogger(EmailDeliveryJob.class);

    /// The emails whose slots are in the same period of this length are sent together.
    private static final Duration TICK = Duration.ofMillis(100);

    private final EmailClaimRepository emails;
    private final RequestToPayChecker requestsToPay;
    private final EmailRenderer renderer;
    private final List<AttachmentClient> attachmentClients;
    private final EmailGateway gateway;
    private final BounceListener bounces;
    private final GroupCommit<ClaimedEmail, Boolean> sendStartCommitter;
    private final GroupCommit<Attempt, Boolean> resultCommitter;
    private final EmailMetrics metrics;
    private final Backoff backoff;
    private final RetryTemplate retries;

    EmailDeliveryJob(
            EmailClaimRepository emails,
            RequestToPayChecker requestsToPay,
            EmailRenderer renderer,
            List<AttachmentClient> attachmentClients,
            EmailGateway gateway,
            BounceListener bounces,
            GroupCommit<ClaimedEmail, Boolean> sendStartCommitter,
            GroupCommit<Attempt, Boolean> resultCommitter,
            EmailSettings settings,
            EmailMetrics metrics,
            Clock clock,
            Backoff backoff) {
        super("emails", REQUESTS_MAX, settings.lease(), clock);
        this.emails = emails;
        this.requestsToPay = requestsToPay;
        this.renderer = renderer;
        this.attachmentClients = attachmentClients;
        this.gateway = gateway;
        this.bounces = bounces;
        this.sendStartCommitter = sendStartCommitter;
        this.resultCommitter = resultCommitter;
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

    /// The time limits the index scan, because statistics lag behind a flash sale. With a plain
    /// `min(due_at)`, PostgreSQL then reads all emails that are scheduled for later.
    @Override
    public String dueCondition() {
        return """
        exists (select from unnest(array[%s]) as known (priority)
                where (select due_at from email
                       where status in ('PENDING', 'SENDING') and priority = known.priority
                         and due_at <= greatest(:now, now())
                       order by due_at
                       limit 1) is not null)
        """
                .formatted(EmailPriority.RANKS);
    }

    @Override
    public Duration interval() {
        return EmailClaimRepository.CLAIM_INTERVAL;
    }

    @Override
    public boolean isTransactional() {
        return false;
    }

    @Override
    protected List<ClaimedEmail> lease(Instant now, Instant until, int max) {
        return batched(emails.claim(max));
    }

    /// Delays each email until the last slot of its tick, so that the emails of a tick share their
    /// group commits. An address's further emails follow a tick later than its first one.
    ///
    /// @param claimed the emails of one claim, in the order of their slots
    static List<ClaimedEmail> batched(List<ClaimedEmail> claimed) {
        Map<Long, Duration> lastSlots = new HashMap<>();
        claimed.forEach(email -> lastSlots.put(tickOf(email), email.sendIn()));
        Set<String> addresses = new HashSet<>();
        List<ClaimedEmail> batched = new ArrayList<>();
        for (var email : claimed) {
            var slot = Objects.requireNonNull(lastSlots.get(tickOf(email)));
            boolean isFirst = addresses.add(email.recipient().address());
            batched.add(email.withSendIn(isFirst ? slot : slot.plus(TICK)));
        }
        return batched;
    }

    private static long tickOf(ClaimedEmail email) {
        return email.sendIn().dividedBy(TICK);
    }

    /// The lease uses the database's clock, so [EmailClaimRepository#startSending] checks it.
    @Override
    protected boolean mayCall(Instant leaseEnd) {
        return true;
    }

    @Override
    protected Object idOf(ClaimedEmail email) {
        return email.id();
    }

    @Override
    protected void call(ClaimedEmail email) {
        try {
            Thread.sleep(email.sendIn());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return;
        }
        switch (requestsToPay.check(email)) {
            case Verdict.Send(var checked) -> renderAndSend(checked);
            case Verdict.Skip(var result) -> finish(email, null, result);
        }
    }

    private void renderAndSend(ClaimedEmail email) {
        var rendered = renderOrFinish(email);
        if (rendered == null) {
            return;
        }
        try {
            var complete = rendered;
            for (var client : attachmentClients) {
                complete = complete.attach(client.of(email));
            }
            send(email, complete);
        } catch (AttachmentClient.UnavailableException e) {
            finish(email, rendered, new SendResult.Postponed(String.valueOf(e.getMessage())));
        }
    }

    private void send(ClaimedEmail email, RenderedEmail rendered) {
        // The group commit skips a locked row, so the fallback waits for the lock.
        if (sendStartCommitter.commit(email) || emails.startSendingWaitingForLock(email)) {
            finish(email, rendered, metrics.timed(() -> gateway.send(rendered)));
        } else {
            logged(email, Level.WARN)
                    .log("email lease expired before sending, or email was cancelled");
        }
    }

    private @Nullable RenderedEmail renderOrFinish(ClaimedEmail email) {
        try {
            return renderer.render(email);
        } catch (EmailRenderer.HeldException e) {
            finish(email, null, new SendResult.Held(String.valueOf(e.getMessage())));
        } catch (RuntimeException e) {
            logged(email, Level.ERROR).setCause(e).log("email could not be rendered");
            finish(email, null, new SendResult.Failed("could not be rendered"));
        }
        return null;
    }

    /// Stores the result, and retries while the database is down. That is safe until the lease
    /// ends, because no other instance can claim the email before then.
    private void finish(ClaimedEmail email, @Nullable RenderedEmail rendered, SendResult result) {
        Attempt attempt;
        try {
            attempt =
                    retries.<Attempt>execute(
                            () -> attempt(email, rendered, checked(email, result)));
            if (!retries.<Boolean>execute(() -> store(attempt))) {
                logged(email, Level.WARN).log("email result ignored: claimed by another instance");
                return;
            }
        } catch (RetryException e) {
            logged(email, Level.ERROR).setCause(e).log("email result could not be stored");
            return;
        }
        metrics.count(attempt.status(), email.kind().name());
        switch (attempt.result()) {
            case SendResult.Sent(var messageId) ->
                    logged(email, Level.INFO).addKeyValue("messageId", messageId).log("email sent");
            case SendResult.Postponed _, SendResult.Held _ ->
                    logged(email, Level.WARN)
                            .addKeyValue("attempts", email.attempts())
                            .addKeyValue("retryIn", attempt.retryIn())
                            .addKeyValue("reason", attempt.error())
                            .log("email not sent; will be retried");
            case SendResult.Failed(var reason) ->
                    logged(email, Level.ERROR).addKeyValue("reason", reason).log("email failed");
            case SendResult.Bounced(var reason) ->
                    logged(email, Level.WARN).addKeyValue("reason", reason).log("email bounced");
            case SendResult.Obsolete(var reason) ->
                    logged(email, Level.INFO).addKeyValue("reason", reason).log("email withdrawn");
            case SendResult.InDoubt(var reason) ->
                    logged(email, Level.WARN)
                            .addKeyValue("reason", reason)
                            .log("email in doubt: the provider may have sent it");
        }
    }

    /// Reports a bounce. The email waits instead if the bounce is not the recipient's fault.
    private SendResult checked(ClaimedEmail email, SendResult result) {
        return result instanceof SendResult.Bounced(var reason)
                        && !bounces.bounced(email.id(), email.recipient().address(), reason)
                ? new SendResult.Held("several domains bounce in a row: " + reason)
                : result;
    }

    /// @return whether the email was still claimed
    private boolean store(Attempt attempt) {
        return resultCommitter.commit(attempt) || emails.finishWaitingForLock(attempt);
    }

    private Attempt attempt(
            ClaimedEmail email, @Nullable RenderedEmail rendered, SendResult result) {
        var subject = rendered == null ? null : rendered.subject();
        var text = rendered == null ? null : rendered.textForStaff();
        if (result instanceof SendResult.Held) {
            return new Attempt(email, subject, text, result, backoff.max());
        }
        if (!(result instanceof SendResult.Postponed(var reason))) {
            return new Attempt(email, subject, text, result, Duration.ZERO);
        }
        // A request to pay ends with its order, which may be waiting for it.
        if (email.attempts() >= backoff.attemptsMax() && !requestsToPay.concerns(email)) {
            var failed =
                    new SendResult.Failed(
                            "failed after %d attempts: %s".formatted(email.attempts(), reason));
            return new Attempt(email, subject, text, failed, Duration.ZERO);
        }
        var retryIn = backoff.after(email.attempts(), ThreadLocalRandom.current().nextDouble());
        return new Attempt(email, subject, text, result, retryIn);
    }

    private static LoggingEventBuilder logged(ClaimedEmail email, Level level) {
        return log.atLevel(level)
                .addKeyValue("emailId", email.id())
                .addKeyValue("kind", email.kind())
                .addKeyValue(email.kind().isAboutOrder() ? "orderId" : "cause", email.cause());
    }
}
