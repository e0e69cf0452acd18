package com.winemall.notification.sending;

import com.winemall.notification.email.EmailQueryRepository;
import com.winemall.notification.email.SendingLimitCache;
import com.winemall.notification.email.SendingLimitCache.AccountStatus;
import com.winemall.notification.provider.EmailGateway;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Reads the shop's account at its email provider, or counts the use of a configured quota. Every
/// instance runs it.
@Component
class ProviderAccountJob {

    private static final Logger log = LoggerFactory.getLogger(ProviderAccountJob.class);

    private final EmailGateway gateway;
    private final SendingLimitCache limits;
    private final EmailQueryRepository emails;

    ProviderAccountJob(
            EmailGateway gateway,
            SendingLimitCache limits,
            EmailQueryRepository emails,
            MeterRegistry meters) {
        this.gateway = gateway;
        this.limits = limits;
        this.emails = emails;
        Gauge.builder("winemall.email.account.sandbox", () -> oneIf(AccountStatus.SANDBOX))
                .register(meters);
        Gauge.builder("winemall.email.account.unreadable", () -> oneIf(AccountStatus.UNREADABLE))
                .register(meters);
    }

    @Scheduled(fixedDelay = 30, timeUnit = TimeUnit.SECONDS)
    synchronized void read() {
        gateway.dailyQuota()
                .ifPresent(quota -> limits.updateQuota(quota, emails.sentInLast24Hours()));
        try {
            gateway.account().ifPresent(limits::update);
        } catch (EmailGateway.AccountUnreadableException e) {
            if (limits.status() != AccountStatus.UNREADABLE) {
                log.atWarn()
                        .addKeyValue("reason", e.getMessage())
                        .log("failed to read the account at the email provider");
            }
            limits.markUnreadable();
        }
    }

    private int oneIf(AccountStatus status) {
        return limits.status() == status ? 1 : 0;
    }
}
