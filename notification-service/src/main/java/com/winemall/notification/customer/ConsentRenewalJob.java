package com.winemall.notification.customer;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.notification.content.AccountEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailRepository;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Reminds customers of their consent to marketing every two years, as article 62-3 of the decree
/// to Korea's Network Act demands. The consent stands unless the customer withdraws it.
@Component
public class ConsentRenewalJob {

    private static final int YEARS = 2;

    /// Thousands of imported consents may have the same date. They are spread out, so that they
    /// delay no email about an order.
    private static final int EMAILS_PER_RUN = 10;

    /// The email is due before the anniversary, with time left to work through such a backlog.
    private static final int DAYS_EARLY = 3;

    private final JdbcClient jdbc;
    private final EmailRepository emails;
    private final Clock clock;

    ConsentRenewalJob(JdbcClient jdbc, EmailRepository emails, Clock clock) {
        this.jdbc = jdbc;
        this.emails = emails;
        this.clock = clock;
    }

    /// Returns the first renewal after `now`. Earlier ones are not made up for, because importing
    /// an old consent must send nothing.
    static Instant next(Instant consentAt, Instant now) {
        var consentTime = consentAt.atOffset(ZoneOffset.UTC);
        for (int years = YEARS; ; years += YEARS) {
            var renewal = consentTime.plusYears(years).minusDays(DAYS_EARLY).toInstant();
            if (renewal.isAfter(now)) {
                return renewal;
            }
        }
    }

    @Scheduled(fixedDelayString = "10s", initialDelayString = "1m")
    @Transactional
    public void writeDueEmails() {
        var now = clock.instant();
        var due =
                jdbc.sql(
                                """
                                select id, marketing_consent_at, consent_renewal_at from customer
                                where consent_renewal_at <= :now
                                order by consent_renewal_at limit :max for update skip locked
                                """)
                        .param("now", utc(now))
                        .param("max", EMAILS_PER_RUN)
                        .query(RecordMapper.of(DueRenewal.class))
                        .list();
        if (due.isEmpty()) {
            return;
        }
        emails.enqueue(due.stream().map(this::email).toList());
        jdbc.sql(
                        """
                        update customer set consent_renewal_at = renewed.next
                        from unnest(:ids::uuid[], :nexts::timestamptz[]) as renewed (id, next)
                        where customer.id = renewed.id
                        """)
                .param("ids", texts(due, DueRenewal::id))
                .param("nexts", texts(due, it -> next(it.marketingConsentAt(), now)))
                .update();
    }

    private Email email(DueRenewal due) {
        return new Email(
                emails.newId(),
                due.id() + "/consent/" + due.consentRenewalAt(),
                null,
                new Addressee.Customer(new CustomerId(due.id())),
                new AccountEmail.ConsentRenewal(due.marketingConsentAt()));
    }

    record DueRenewal(UUID id, Instant marketingConsentAt, Instant consentRenewalAt) {}
}
