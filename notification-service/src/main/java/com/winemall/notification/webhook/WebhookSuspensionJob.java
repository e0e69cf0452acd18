package com.winemall.notification.webhook;

import com.winemall.contracts.user.SecurityChange;
import com.winemall.notification.content.StaffEmail.SecurityNotice;
import com.winemall.notification.staff.AdministratorNoticeJob;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Notifies the administrators of the endpoints that a data loss has suspended.
@Component
class WebhookSuspensionJob {

    private final WebhookEndpointRepository endpoints;
    private final AdministratorNoticeJob notices;
    private final TransactionOperations transaction;
    private final Clock clock;

    WebhookSuspensionJob(
            WebhookEndpointRepository endpoints,
            AdministratorNoticeJob notices,
            TransactionOperations transaction,
            Clock clock) {
        this.endpoints = endpoints;
        this.notices = notices;
        this.transaction = transaction;
        this.clock = clock;
    }

    @Scheduled(initialDelay = 1, fixedDelay = 1, timeUnit = TimeUnit.MINUTES)
    void report() {
        transaction.executeWithoutResult(_ -> {
            var names = endpoints.reportSuspended();
            if (!names.isEmpty()) {
                notices.add(
                        "webhooks",
                        new SecurityNotice(
                                SecurityChange.WEBHOOKS_SUSPENDED,
                                names,
                                List.of(),
                                "",
                                clock.instant()),
                        null);
            }
        });
    }
}
