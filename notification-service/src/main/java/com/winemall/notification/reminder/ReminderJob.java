package com.winemall.notification.reminder;

import com.winemall.contracts.CustomerId;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.NoticeEmail.FeaturedWine;
import com.winemall.notification.content.OfferEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailLockRepository;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.SendingLimitCache;
import com.winemall.notification.email.UnsentEmailRepository;
import com.winemall.notification.lookup.LookupClient;
import com.winemall.notification.lookup.SaleContentFactory;
import com.winemall.notification.reminder.ReminderPlan.PlannedReminder;
import com.winemall.notification.reminder.ReminderPlan.StoredReminder;
import com.winemall.notification.reminder.ReminderRepository.TrackedRelease;
import com.winemall.starter.clients.api.order.SaleLookup;
import com.winemall.starter.clients.api.product.WineLookup;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Compares the reminders with the releases that order-service has now. A reminder is written only
/// shortly before it is sent, so it follows a release that was moved without any message about the
/// move. All instances run this polling job, and repeating a run writes no second email.
@Component
public class ReminderJob {

    private static final Logger log = LoggerFactory.getLogger(ReminderJob.class);

    private final ReminderRepository reminders;
    private final LookupClient lookups;
    private final EmailRepository emails;
    private final UnsentEmailRepository unsentEmails;
    private final SendingLimitCache limits;
    private final TransactionOperations transaction;
    private final Clock clock;
    private final EmailLockRepository locks;

    ReminderJob(
            ReminderRepository reminders,
            LookupClient lookups,
            EmailRepository emails,
            UnsentEmailRepository unsentEmails,
            SendingLimitCache limits,
            TransactionOperations transaction,
            Clock clock,
            EmailLockRepository locks) {
        this.reminders = reminders;
        this.lookups = lookups;
        this.emails = emails;
        this.unsentEmails = unsentEmails;
        this.limits = limits;
        this.transaction = transaction;
        this.clock = clock;
        this.locks = locks;
    }

    @Scheduled(initialDelay = 10, fixedDelay = 10, timeUnit = TimeUnit.SECONDS)
    public void run() {
        if (!reminders.hasSubscribers()) {
            return;
        }
        try {
            var current = lookups.currentReleases().stream().filter(it -> !it.over()).toList();
            current.forEach(this::remind);
            reminders.acceptPending();
            var ids = current.stream().map(SaleLookup::id).collect(Collectors.toSet());
            reminders.tracked().stream().filter(it -> !ids.contains(it.id())).forEach(this::end);
        } catch (ProblemException _) {
            // LookupClient has logged the cause.
            log.warn("reminders of releases not checked; retrying at the next run");
        }
    }

    private void remind(SaleLookup release) {
        long subscribers = reminders.countSubscribers(release.id(), release.wines());
        var plan = new ReminderPlan(release, limits.timeToSend(subscribers), clock.instant());
        List<FeaturedWine> wines =
                subscribers > 0 ? SaleContentFactory.featured(release, lookups) : List.of();
        transaction.executeWithoutResult(_ -> {
            locks.lock(EmailLockRepository.Group.RELEASES);
            reminders.track(release);
            var written = reminders.written(release.id());
            var planned =
                    plan.planned(reminders.subscribers(release.id(), release.wines()), written);
            unsentEmails.deleteWaiting(ReminderPlan.toDelete(planned, written));
            if (!wines.isEmpty()) {
                write(plan, wines, ReminderPlan.toWrite(planned, written));
            }
        });
    }

    private void write(ReminderPlan plan, List<FeaturedWine> wines, List<PlannedReminder> due) {
        var written =
                emails.enqueue(
                        due.stream().map(it -> plan.email(emails.newId(), it, wines)).toList());
        if (!written.isEmpty()) {
            log.atInfo()
                    .addKeyValue("saleId", plan.release().id())
                    .addKeyValue("customers", written.size())
                    .log("reminders of a release written");
        }
    }

    /// Ends the reminders of a release that is over or was deleted. If it never opened to all
    /// customers, those who are waiting for it are notified.
    private void end(TrackedRelease tracked) {
        var release = lookups.sale(tracked.id());
        if (release.isPresent() && !release.get().over()) {
            // It was planned after the list of current releases was read.
            return;
        }
        var lastOpening = release.map(SaleLookup::lastOpening).orElse(tracked.lastOpening());
        var cancellation =
                clock.instant().isBefore(lastOpening)
                        ? new OfferEmail.SaleCancelled(
                                tracked.name(),
                                release.map(SaleLookup::cancellationMessage).orElse(null),
                                tracked.wines().size() > 1
                                        ? null
                                        : lookups.wine(tracked.wines().getFirst())
                                                .map(WineLookup::title)
                                                .orElse(null),
                                false)
                        : null;
        var plan = release.map(it -> new ReminderPlan(it, Duration.ZERO, clock.instant()));
        transaction.executeWithoutResult(_ -> {
            locks.lock(EmailLockRepository.Group.RELEASES);
            var written = reminders.written(tracked.id());
            unsentEmails.deleteWaiting(
                    written.stream()
                            .filter(StoredReminder::waiting)
                            .map(StoredReminder::id)
                            .toList());
            if (cancellation != null) {
                notifyCancellation(tracked, plan, cancellation, reached(written));
            }
            reminders.deleteRelease(tracked.id());
        });
    }

    /// A customer with a restock notice knows of the release only if its reminder was sent. The
    /// cause is that of order-service's message, so a customer who has also taken part in the
    /// release gets one email.
    ///
    /// @param plan the reminder plan; empty if the release was deleted
    private void notifyCancellation(
            TrackedRelease release,
            Optional<ReminderPlan> plan,
            EmailContent cancellation,
            Set<CustomerId> reached) {
        emails.enqueue(
                reminders.subscribers(release.id(), release.wines()).stream()
                        .filter(it -> it.requested() || reached.contains(it.id()))
                        .filter(it -> plan.isEmpty() || plan.get().isCancelledFor(it))
                        .map(it ->
                                new Email(
                                        emails.newId(),
                                        release.id() + "/notice/0",
                                        null,
                                        new Addressee.Customer(it.id()),
                                        cancellation))
                        .toList());
    }

    private static Set<CustomerId> reached(List<StoredReminder> written) {
        return written.stream()
                .filter(StoredReminder::sent)
                .map(StoredReminder::customer)
                .collect(Collectors.toSet());
    }
}
