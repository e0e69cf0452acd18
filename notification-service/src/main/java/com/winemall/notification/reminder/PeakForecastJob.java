package com.winemall.notification.reminder;

import com.winemall.notification.email.SendingLimitCache;
import com.winemall.notification.lookup.LookupClient;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.clients.api.order.SaleLookup;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Looks up the releases that are about to open, and reports them to [PeakLoadGauges].
@Component
public class PeakForecastJob {

    private static final Logger log = LoggerFactory.getLogger(PeakForecastJob.class);

    private final ReminderRepository reminders;
    private final LookupClient lookups;
    private final SendingLimitCache limits;
    private final CurrentSettings currentSettings;
    private final Clock clock;
    private final PeakLoadGauges gauges;

    PeakForecastJob(
            ReminderRepository reminders,
            LookupClient lookups,
            SendingLimitCache limits,
            CurrentSettings currentSettings,
            Clock clock,
            PeakLoadGauges gauges) {
        this.reminders = reminders;
        this.lookups = lookups;
        this.limits = limits;
        this.currentSettings = currentSettings;
        this.clock = clock;
        this.gauges = gauges;
    }

    @Scheduled(initialDelay = 30, fixedDelay = 30, timeUnit = TimeUnit.SECONDS)
    public void forecast() {
        try {
            lookups.currentReleases().stream().filter(it -> !it.over()).forEach(this::storeIfNear);
        } catch (ProblemException _) {
            // LookupClient has logged the cause.
            log.warn("lookup of upcoming releases failed; keeping the last forecast");
        }
    }

    private void storeIfNear(SaleLookup release) {
        long customers = reminders.countSubscribers(release.id(), release.wines());
        new ReminderPlan(release, limits.timeToSend(customers), clock.instant())
                .peakUntil(currentSettings.get().timesToPay().paymentWindow())
                .ifPresent(end -> gauges.store(release.id(), customers, end));
    }
}
