package com.winemall.notification.sending;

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

/// Reads the shop's account at its email provider. Every instance runs it.
@Component
class ProviderAccountJob {

    private static final Logger log = LoggerFactory.getLogger(ProviderAccountJob.class);

    private final EmailGateway gateway;
    private final SendingLimitCache limits;

    ProviderAccountJob(EmailGateway gateway, SendingLimitCache limits, MeterRegistry meters) {
        this.gateway = gateway;
        this.limits = limits;
        Gauge.builder("winemall.email.account.sandbox", () -> oneIf(AccountStatus.SANDBOX))
                .register(meters);
        Gauge.builder("winemall.email.account.unreadable", () -> oneIf(AccountStatus.UNREADABLE))
                .register(meters);
    }

    @Scheduled(fixedDelay = 30, timeUnit = TimeUnit.SECONDS)
    synchronized void read() {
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
