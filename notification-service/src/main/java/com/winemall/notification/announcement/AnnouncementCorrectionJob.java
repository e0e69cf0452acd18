package com.winemall.notification.announcement;

import com.winemall.notification.announcement.AnnouncedSaleRepository.NotifiedCustomer;
import com.winemall.notification.announcement.AnnouncedSaleRepository.SaleRevision;
import com.winemall.notification.announcement.AnnouncedSaleRepository.TrackedSale;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.NoticeEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailLockRepository;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.UnsentEmailRepository;
import com.winemall.notification.lookup.LookupClient;
import com.winemall.notification.lookup.SaleContentFactory;
import com.winemall.settings.language.Messages;
import com.winemall.starter.clients.api.order.SaleLookup;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Notifies the customers who got the announcement of a sale when its times change, or when it ends
/// before it has opened. A correction is an announcement itself, so it needs the customer's consent
/// and waits for ordinary emails. All instances run this polling job, and repeating a run writes no
/// second email.
@Component
public class AnnouncementCorrectionJob {

    private static final Logger log = LoggerFactory.getLogger(AnnouncementCorrectionJob.class);

    private static final Messages TEXTS = Messages.named("corrections");

    private final AnnouncedSaleRepository announced;
    private final LookupClient lookups;
    private final EmailRepository emails;
    private final UnsentEmailRepository unsentEmails;
    private final TransactionOperations transaction;
    private final Clock clock;
    private final EmailLockRepository locks;

    AnnouncementCorrectionJob(
            AnnouncedSaleRepository announced,
            LookupClient lookups,
            EmailRepository emails,
            UnsentEmailRepository unsentEmails,
            TransactionOperations transaction,
            Clock clock,
            EmailLockRepository locks) {
        this.announced = announced;
        this.lookups = lookups;
        this.emails = emails;
        this.unsentEmails = unsentEmails;
        this.transaction = transaction;
        this.clock = clock;
        this.locks = locks;
    }

    @Scheduled(initialDelay = 10, fixedDelay = 10, timeUnit = TimeUnit.SECONDS)
    public void run() {
        try {
            announced.all().forEach(this::check);
        } catch (ProblemException _) {
            // LookupClient has logged the cause.
            log.warn("announced sales not checked; retrying at the next run");
        }
    }

    /// If another instance has recorded a move since the sale was listed, this lookup may be older
    /// than that one. It is then dropped, and the next run checks again.
    private void check(SaleRevision sale) {
        var correction = lookups.sale(sale.id()).filter(it -> !it.over()).flatMap(this::correction);
        transaction.executeWithoutResult(_ -> {
            locks.lock(EmailLockRepository.Group.ANNOUNCEMENTS);
            announced
                    .lock(sale.id())
                    .filter(before -> before.moves() == sale.moves())
                    .ifPresent(before ->
                            correction.ifPresentOrElse(
                                    it -> correct(before, it), () -> end(before)));
        });
    }

    private Optional<NoticeEmail.Announcement> correction(SaleLookup sale) {
        var wines = SaleContentFactory.featured(sale, lookups);
        if (wines.isEmpty()) {
            return Optional.empty();
        }
        var times = AnnouncementContentFactory.announced(sale);
        return Optional.of(
                new NoticeEmail.Announcement(
                        TEXTS.inAllLanguages("moved.subject", times.titleWith(wines)),
                        TEXTS.inAllLanguages("moved.message"),
                        wines,
                        times,
                        null,
                        false));
    }

    private void correct(TrackedSale before, NoticeEmail.Announcement correction) {
        var sale = Objects.requireNonNull(correction.sale());
        boolean moved = !sale.hasTimesOf(before.sale());
        if (moved) {
            unsentEmails.cancelAll(before.cause());
        } else if (before.checked()) {
            return;
        }
        var after = new TrackedSale(correction, before.moves() + (moved ? 1 : 0), true);
        announced.store(after);
        write(
                after.cause(),
                correction,
                announced.notifiedCustomers(after).stream()
                        .filter(it -> !it.sale().hasTimesOf(sale)));
    }

    private void end(TrackedSale last) {
        var sale = last.sale();
        unsentEmails.cancelAll(last.cause());
        if (clock.instant()
                .isBefore(Objects.requireNonNullElse(sale.opensToAllAt(), sale.opensAt()))) {
            var wine = sale.titleWith(last.content().wines());
            var cancellation =
                    NoticeEmail.Announcement.textOnly(
                            TEXTS.inAllLanguages("cancelled.subject", wine),
                            TEXTS.inAllLanguages("cancelled.message", wine));
            write(
                    sale.id() + "/correction/end",
                    cancellation,
                    announced.notifiedCustomers(last).stream());
        }
        announced.delete(sale.id());
    }

    private void write(String cause, EmailContent content, Stream<NotifiedCustomer> customers) {
        emails.enqueue(
                customers
                        .map(it -> new Addressee.Customer(it.customer()))
                        .map(to -> new Email(emails.newId(), cause, null, to, content))
                        .toList());
    }
}
