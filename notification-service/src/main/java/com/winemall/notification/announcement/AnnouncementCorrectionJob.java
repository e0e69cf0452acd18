package com.winemall.notification.announcement;

import com.winemall.notification.announcement.AnnouncedSaleRepository.Followed;
import com.winemall.notification.announcement.AnnouncedSaleRepository.Listed;
import com.winemall.notification.announcement.AnnouncedSaleRepository.Told;
import com.winemall.notification.content.MailContent;
import com.winemall.notification.content.NoticeMail;
import com.winemall.notification.lookup.LookupClient;
import com.winemall.notification.lookup.SaleContentFactory;
import com.winemall.notification.mail.Addressee;
import com.winemall.notification.mail.Mail;
import com.winemall.notification.mail.MailLockRepository;
import com.winemall.notification.mail.MailRepository;
import com.winemall.notification.mail.UnsentMailRepository;
import com.winemall.settings.Messages;
import com.winemall.starter.clients.api.SaleLookup;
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

/// Tells the customers who got the announcement of a sale when its times change, or when it ends
/// before it has opened. A correction is an announcement itself, so it needs the customer's consent
/// and waits for ordinary mails. All instances run this polling job, and repeating a run writes no second
/// mail.
@Component
public class AnnouncementCorrectionJob {

    private static final Logger log = LoggerFactory.getLogger(AnnouncementCorrectionJob.class);

    private static final Messages TEXTS = Messages.named("corrections");

    private final AnnouncedSaleRepository announced;
    private final LookupClient lookups;
    private final MailRepository mails;
    private final UnsentMailRepository unsentMails;
    private final TransactionOperations transaction;
    private final Clock clock;
    private final MailLockRepository locks;

    AnnouncementCorrectionJob(
            AnnouncedSaleRepository announced,
            LookupClient lookups,
            MailRepository mails,
            UnsentMailRepository unsentMails,
            TransactionOperations transaction,
            Clock clock,
            MailLockRepository locks) {
        this.announced = announced;
        this.lookups = lookups;
        this.mails = mails;
        this.unsentMails = unsentMails;
        this.transaction = transaction;
        this.clock = clock;
        this.locks = locks;
    }

    @Scheduled(initialDelay = 10, fixedDelay = 10, timeUnit = TimeUnit.SECONDS)
    public void run() {
        try {
            announced.all().forEach(this::check);
        } catch (ProblemException _) {
            // Lookups has logged the cause.
            log.warn("announced sales not checked; retrying at the next run");
        }
    }

    /// If another instance has recorded a move since the sale was listed, this lookup may be older
    /// than that one. It is then dropped, and the next run looks again.
    private void check(Listed sale) {
        var correction = lookups.sale(sale.id()).filter(it -> !it.over()).flatMap(this::correction);
        transaction.executeWithoutResult(_ -> {
            locks.lock(MailLockRepository.Group.ANNOUNCEMENTS);
            announced
                    .lock(sale.id())
                    .filter(before -> before.moves() == sale.moves())
                    .ifPresent(before ->
                            correction.ifPresentOrElse(
                                    it -> correct(before, it), () -> end(before)));
        });
    }

    private Optional<NoticeMail.Announcement> correction(SaleLookup sale) {
        var wines = SaleContentFactory.shown(sale, lookups);
        if (wines.isEmpty()) {
            return Optional.empty();
        }
        var times = AnnouncementContentFactory.announced(sale);
        return Optional.of(
                new NoticeMail.Announcement(
                        TEXTS.inAllLanguages("moved.subject", times.titleWith(wines)),
                        TEXTS.inAllLanguages("moved.message"),
                        wines,
                        times,
                        null,
                        false));
    }

    private void correct(Followed before, NoticeMail.Announcement correction) {
        var sale = Objects.requireNonNull(correction.sale());
        boolean moved = !sale.hasTimesOf(before.sale());
        if (moved) {
            unsentMails.withdrawAll(before.cause());
        } else if (before.checked()) {
            return;
        }
        var after = new Followed(correction, before.moves() + (moved ? 1 : 0), true);
        announced.store(after);
        write(
                after.cause(),
                correction,
                announced.told(after).stream().filter(it -> !it.sale().hasTimesOf(sale)));
    }

    private void end(Followed last) {
        var sale = last.sale();
        unsentMails.withdrawAll(last.cause());
        if (clock.instant()
                .isBefore(Objects.requireNonNullElse(sale.opensToAllAt(), sale.opensAt()))) {
            var wine = sale.titleWith(last.content().wines());
            var cancellation =
                    NoticeMail.Announcement.textOnly(
                            TEXTS.inAllLanguages("cancelled.subject", wine),
                            TEXTS.inAllLanguages("cancelled.message", wine));
            write(sale.id() + "/correction/end", cancellation, announced.told(last).stream());
        }
        announced.forget(sale.id());
    }

    private void write(String cause, MailContent content, Stream<Told> customers) {
        mails.write(
                customers
                        .map(it -> new Addressee.Customer(it.customer()))
                        .map(to -> new Mail(mails.newId(), cause, null, to, content))
                        .toList());
    }
}
