package com.winemall.notification.sending;

import com.winemall.notification.mail.MailRecipientRepository;
import com.winemall.notification.mail.MailStatus;
import com.winemall.starter.jobs.PollingJob;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Finds the mails that are in doubt, and those whose address is known by now.
@Component
class MailSweepJob implements PollingJob {

    private static final Logger log = LoggerFactory.getLogger(MailSweepJob.class);

    private final MailRecipientRepository recipients;
    private final MailClaimRepository claims;
    private final MailMetrics metrics;

    MailSweepJob(
            MailRecipientRepository recipients, MailClaimRepository claims, MailMetrics metrics) {
        this.recipients = recipients;
        this.claims = claims;
        this.metrics = metrics;
    }

    @Override
    public String jobName() {
        return "mail-sweeper";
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
        for (var mail : claims.findInDoubt()) {
            metrics.count(MailStatus.IN_DOUBT, mail.kind());
            log.atWarn()
                    .addKeyValue("mailId", mail.id())
                    .addKeyValue("kind", mail.kind())
                    .log(
                            "email in doubt: the sending instance crashed during the provider request");
        }
        recipients.releaseOverlooked();
        return 0;
    }
}
