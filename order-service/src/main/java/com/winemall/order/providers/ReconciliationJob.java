package com.winemall.order.providers;

import com.winemall.order.orders.core.payments.PaymentProvider.LedgerUnavailableException;
import com.winemall.starter.database.dataloss.DataLoss;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.stereotype.Component;

/// Compares the payments of the last days with the provider's ledger each night, and lists the
/// differences for the operators. Those that have been resolved leave the list.
@Component
public class ReconciliationJob {

    private static final Duration RETRY_DELAY = Duration.ofHours(1);

    private static final Logger log = LoggerFactory.getLogger(ReconciliationJob.class);

    private final LostPeriodRepository lostPeriods;
    private final LedgerReconciler ledger;
    private final PaymentDifferenceRepository differences;
    private final ReconciliationSettings settings;
    private final CronExpression schedule;
    private final Clock clock;

    ReconciliationJob(
            LostPeriodRepository lostPeriods,
            LedgerReconciler ledger,
            PaymentDifferenceRepository differences,
            ReconciliationSettings settings,
            Clock clock) {
        this.lostPeriods = lostPeriods;
        this.ledger = ledger;
        this.differences = differences;
        this.settings = settings;
        this.schedule = CronExpression.parse(settings.cron());
        this.clock = clock;
    }

    /// Runs the comparison if it is due. If this instance crashes during it, another instance
    /// starts it again after an hour.
    @Scheduled(initialDelay = 1, fixedDelay = 1, timeUnit = TimeUnit.MINUTES)
    public void reconcileIfDue() {
        var now = clock.instant();
        if (!differences.claim(now, now.plus(RETRY_DELAY))) {
            return;
        }
        try {
            ledger.updateDisputes();
            reconcile(now);
        } catch (LedgerUnavailableException e) {
            log.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .log("payments not compared with the provider; retrying in an hour");
        }
    }

    private void reconcile(Instant now) {
        var found = ledger.reconcile(settings.window(), RETRY_DELAY);
        var next = schedule.next(now.atOffset(ZoneOffset.UTC).toZonedDateTime());
        differences.scheduleNext(Objects.requireNonNull(next).toInstant());
        (found.isEmpty() ? log.atInfo() : log.atWarn())
                .addKeyValue("differences", found.size())
                .log("payments compared with the provider");
    }

    /// Compares the period of a long data loss, which takes more time than the audit's request has.
    /// The next audit puts the orders that differ on hold, and none leaves before it (ADR 68).
    @Scheduled(initialDelay = 5, fixedDelay = 5, timeUnit = TimeUnit.SECONDS)
    public void compareLostPeriods() {
        try {
            for (var loss : lostPeriods.uncompared()) {
                lostPeriods.claim(loss).ifPresent(from -> compare(loss, from));
            }
        } catch (LedgerUnavailableException e) {
            log.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .log("lost period not compared with the provider; continuing in a minute");
        }
    }

    private void compare(DataLoss loss, Instant from) {
        var reached = from;
        while (reached.isBefore(loss.noticedAt())) {
            reached = ledger.compareSlice(reached);
            lostPeriods.advance(loss, reached);
        }
        log.atInfo()
                .addKeyValue("dataLossId", loss.id())
                .log("lost period compared with the provider");
    }
}
