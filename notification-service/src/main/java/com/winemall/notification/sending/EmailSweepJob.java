package com.winemall.notification.sending;

import com.winemall.notification.email.EmailRecipientRepository;
import com.winemall.notification.email.EmailResendRepository;
import com.winemall.notification.email.EmailStatus;
import com.winemall.starter.jobs.PollingJob;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Finds and resends the emails that are in doubt, and releases those whose address is known by
/// now.
@Component
class EmailSweepJob implements PollingJob {

    private static final Logger log = LoggerFactory.getLogger(EmailSweepJob.class);

    private final EmailRecipientRepository recipients;
    private final EmailClaimRepository claims;
    private final EmailResendRepository resends;
    private final EmailMetrics metrics;

    EmailSweepJob(
            EmailRecipientRepository recipients,
            EmailClaimRepository claims,
            EmailResendRepository resends,
            EmailMetrics metrics) {
        this.recipients = recipients;
        this.claims = claims;
        this.resends = resends;
        this.metrics = metrics;
    }

    @Override
    public String jobName() {
        return "email-sweeper";
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(5);
    }

    @Override
    public String dueCondition() {
        return "true";
    }

    @Override
    public int handleDue(int max) {
        for (var email : claims.findInDoubt()) {
            metrics.count(EmailStatus.IN_DOUBT, email.kind());
            log.atWarn()
                    .addKeyValue("emailId", email.id())
                    .addKeyValue("kind", email.kind())
                    .log(
                            "email in doubt: the sending instance crashed during the provider request");
        }
        for (var email : resends.resendInDoubt()) {
            log.atInfo().addKeyValue("emailId", email).log("email in doubt queued again");
        }
        recipients.releaseOverlooked();
        return 0;
    }
}
