package com.winemall.notification.announcement;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.notification.announcement.Announcement.Progress;
import com.winemall.notification.announcement.Announcement.Status;
import com.winemall.notification.announcement.Announcement.StopReason;
import com.winemall.notification.content.NoticeEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailLockRepository;
import com.winemall.notification.email.EmailQueryRepository;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.UnsentEmailRepository;
import com.winemall.starter.jobs.LeasedJob;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Sends announcements in steps. A step reads the sale and the wines again, writes the next emails,
/// and counts what has become of the earlier ones.
///
/// The emails of a step and the position in the audience are stored in one commit, and an email is
/// unique for its cause and customer. So a step that is retried after a crash, or that two
/// instances take, writes no second email.
@Component
class AnnouncementJob extends LeasedJob<AnnouncementId> {

    private static final Logger log = LoggerFactory.getLogger(AnnouncementJob.class);

    private static final int EMAILS_PER_STEP = 1_000;
    private static final int STEPS_AT_ONCE = 4;
    private static final Duration LEASE = Duration.ofSeconds(30);

    /// The time between two steps once all emails are written.
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final JdbcClient jdbc;
    private final AnnouncementRepository announcements;
    private final AnnouncedSaleRepository announced;
    private final AnnouncementContentFactory contents;
    private final AudienceRepository audience;
    private final EmailRepository emails;
    private final UnsentEmailRepository unsentEmails;
    private final EmailQueryRepository queries;
    private final TransactionOperations transaction;
    private final Clock clock;
    private final EmailLockRepository locks;

    AnnouncementJob(
            JdbcClient jdbc,
            AnnouncementRepository announcements,
            AnnouncedSaleRepository announced,
            AnnouncementContentFactory contents,
            AudienceRepository audience,
            EmailRepository emails,
            UnsentEmailRepository unsentEmails,
            EmailQueryRepository queries,
            TransactionOperations transaction,
            Clock clock,
            EmailLockRepository locks) {
        super("announcements", STEPS_AT_ONCE, LEASE, clock);
        this.jdbc = jdbc;
        this.announcements = announcements;
        this.announced = announced;
        this.contents = contents;
        this.audience = audience;
        this.emails = emails;
        this.unsentEmails = unsentEmails;
        this.queries = queries;
        this.transaction = transaction;
        this.clock = clock;
        this.locks = locks;
    }

    @Override
    public String dueCondition() {
        return "(select min(due_at) from announcement) <= :now";
    }

    @Override
    protected List<AnnouncementId> lease(Instant now, Instant until, int max) {
        return jdbc.sql(
                        """
                        with due as materialized (
                            select id from announcement
                            where due_at <= :now
                            order by due_at
                            limit :max
                            for update skip locked)
                        update announcement a set due_at = :until
                        from due
                        where a.id = due.id
                        returning a.id
                        """)
                .param("now", utc(now))
                .param("until", utc(until))
                .param("max", max)
                .query((row, _) -> new AnnouncementId(row.getObject("id", UUID.class)))
                .list();
    }

    @Override
    protected Object idOf(AnnouncementId id) {
        return id;
    }

    @Override
    protected void call(AnnouncementId id) {
        announcements.findOneById(id.value()).ifPresent(this::step);
    }

    private void step(Announcement unlocked) {
        var content =
                unlocked.status() == Status.STOPPED
                        ? null
                        : contents.of(unlocked.draft()).orElse(null);
        // Staff may have changed the announcement while its content was looked up.
        transaction.executeWithoutResult(_ -> {
            locks.lock(EmailLockRepository.Group.ANNOUNCEMENTS);
            announcements
                    .findLockedById(unlocked.getId())
                    .filter(it ->
                            it.needsStep(clock.instant()) && it.draft().equals(unlocked.draft()))
                    .ifPresent(locked -> advance(locked, content));
        });
    }

    /// @param content the email content, or null if there is nothing to announce any more
    private void advance(Announcement locked, NoticeEmail.@Nullable Announcement content) {
        var before = locked.status();
        if (content == null || before == Status.STOPPED) {
            withdraw(locked);
        } else {
            send(locked, content);
        }
        announcements.saveAndFlush(locked);
        if (locked.status() != before) {
            log.atInfo()
                    .addKeyValue("announcementId", locked.id())
                    .addKeyValue("from", before)
                    .addKeyValue("to", locked.status())
                    .log("announcement status changed");
        }
    }

    private void send(Announcement announcement, NoticeEmail.Announcement content) {
        var before = announcement.progress();
        var cause = announcement.id().cause();
        if (content.sale() != null) {
            announced.track(content.sale().id(), content);
        }
        if (before.content() != null && !before.content().equals(content)) {
            // The release was moved, or a price was changed.
            unsentEmails.rewrite(cause, content);
        }
        var customers =
                before.allWritten()
                        ? List.<CustomerId>of()
                        : audience.next(
                                announcement.draft().groupId(),
                                before.writtenUntil(),
                                EMAILS_PER_STEP);
        emails.enqueue(
                customers.stream()
                        .map(it ->
                                new Email(
                                        emails.newId(),
                                        cause,
                                        null,
                                        new Addressee.Customer(it),
                                        content))
                        .toList());
        boolean allWritten = customers.size() < EMAILS_PER_STEP;
        var last = customers.isEmpty() ? before.writtenUntil() : customers.getLast().value();
        announcement.advance(
                new Progress(content, last, allWritten, queries.delivery(cause)),
                clock.instant().plus(allWritten ? POLL_INTERVAL : Duration.ZERO));
    }

    /// An email that is with the provider cannot be withdrawn. If the provider postpones it, the
    /// next step withdraws it.
    private void withdraw(Announcement announcement) {
        var now = clock.instant();
        var cause = announcement.id().cause();
        unsentEmails.withdrawAll(cause);
        if (announcement.status() != Status.STOPPED) {
            announcement.stop(StopReason.NOTHING_TO_ANNOUNCE, now);
        }
        announcement.advance(
                announcement.progress().with(queries.delivery(cause)), now.plus(POLL_INTERVAL));
    }
}
