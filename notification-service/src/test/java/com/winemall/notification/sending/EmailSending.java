package com.winemall.notification.sending;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.springframework.boot.test.context.TestComponent;

/// Lets a test wait for emails without waiting for the next run of the sender's polling job.
@TestComponent
public class EmailSending {

    private final EmailDeliveryJob emailDeliveryJob;
    private final ProviderAccountJob providerAccountJob;

    EmailSending(EmailDeliveryJob emailDeliveryJob, ProviderAccountJob providerAccountJob) {
        this.emailDeliveryJob = emailDeliveryJob;
        this.providerAccountJob = providerAccountJob;
    }

    public void readAccount() {
        providerAccountJob.read();
    }

    /// Waits for a condition, and sends the emails that are due whenever it does not hold yet.
    public ConditionFactory await() {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(40))
                .conditionEvaluationListener(condition -> {
                    if (!condition.isSatisfied()) {
                        emailDeliveryJob.handleDue(emailDeliveryJob.batchMax());
                    }
                });
    }
}
