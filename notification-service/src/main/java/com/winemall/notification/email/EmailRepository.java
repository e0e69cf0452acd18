package com.winemall.notification.email;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.notification.content.EmailKind;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Stores emails as rows of the table `email`. [UnsentEmailRepository] and
/// [EmailRecipientRepository] change them while they wait, and `EmailClaimRepository` takes over
/// when an email is sent.
@Repository
public class EmailRepository {

    private final JdbcClient jdbc;
    private final IdGenerator ids;
    private final JsonMapper json = JsonMapper.builder().build();
    private final Clock clock;

    EmailRepository(JdbcClient jdbc, IdGenerator ids, Clock clock) {
        this.jdbc = jdbc;
        this.ids = ids;
        this.clock = clock;
    }

    /// Returns the id for an email that is about to be [enqueued][#enqueue].
    public EmailId newId() {
        return new EmailId(ids.next());
    }

    /// Enqueues emails in the transaction that makes their cause known, once for each kind, cause
    /// and addressee. Rows are inserted in the order of their causes: instances that get the same
    /// messages in a rebalance cannot deadlock. Their due times are a microsecond apart, so that
    /// they are also claimed in that order.
    ///
    /// Staff are notified of a cause only once, even if they have another address by the time that
    /// its message arrives again.
    ///
    /// @return the emails that are new
    public Set<EmailId> enqueue(Collection<Email> emails) {
        if (emails.isEmpty()) {
            return Set.of();
        }
        return jdbc.sql(
                        """
                        insert into email (id, kind, cause, source_service, source_version, customer_id,
                                          address, language, content, status, due_at, first_due_at,
                                          expires_at, created_at, priority, customer_version)
                        select incoming.id, incoming.kind, incoming.cause, incoming.source_service,
                               incoming.source_version, incoming.customer_id, incoming.address,
                               incoming.language,
                               case when c.deleted then %s else incoming.content end,
                               case when %s then 'WITHDRAWN'
                                    when incoming.address is not null then 'PENDING'
                                    when c.id is null then 'WAITING_FOR_ADDRESS'
                                    when c.deleted then 'RECIPIENT_DELETED'
                                    else 'PENDING'
                               end,
                               coalesce(incoming.due_at, :now + row_number() over written * interval '1 microsecond'),
                               coalesce(incoming.due_at, :now), incoming.expires_at, :now,
                               case when incoming.customer_id is null or incoming.kind = any(:warnings::text[])
                                        then incoming.priority
                                    when recent.emails + row_number() over (
                                             partition by incoming.customer_id order by incoming.id)
                                         > :hourlyQuota then :overQuota
                                    when c.unconfirmed is not false
                                        then greatest(incoming.priority, :unconfirmed)
                                    else incoming.priority
                               end,
                               incoming.customer_version
                        from (select id, kind, cause, source_service, source_version, address, language,
                                     content, due_at, expires_at, priority, recipient.customer_version,
                                     coalesce(recipient.customer_id, given.customer_id) as customer_id
                              from unnest(:ids::uuid[], :kinds::text[], :causes::text[],
                                          :sources::text[], :versions::bigint[], :customers::uuid[],
                                          :addresses::text[], :languages::text[], :contents::json[],
                                          :dues::timestamptz[], :expiries::timestamptz[],
                                          :priorities::integer[])
                                   as given (id, kind, cause, source_service, source_version, customer_id,
                                             address, language, content, due_at, expires_at, priority)
                              left join order_recipient recipient
                                     on given.customer_id is not null
                                    and recipient.order_id = split_part(cause, '/', 1)) as incoming
                        left join customer c on c.id = incoming.customer_id
                        cross join lateral (
                            select count(*) as emails
                            from (select from email
                                  where customer_id = incoming.customer_id
                                    and created_at > :now - interval '1 hour'
                                  order by created_at desc
                                  limit :hourlyQuota) as newest) as recent
                        where (incoming.source_service is null or incoming.kind = any(:neverOutdated::text[])
                               or not exists (select 1
                                              from email newer
                                              where newer.cause = incoming.cause
                                                and newer.source_service = incoming.source_service
                                                and newer.source_version > incoming.source_version))
                          and (incoming.address is null or incoming.language is not null
                               or not exists (select 1 from email existing
                                              where existing.cause = incoming.cause and existing.kind = incoming.kind))
                        window written as (
                            order by incoming.cause, incoming.source_version, incoming.customer_id, incoming.id)
                        order by incoming.cause, incoming.source_version, incoming.customer_id, incoming.id
                        on conflict on constraint email_once_per_cause_and_addressee do nothing
                        returning id
                        """
                                .formatted(
                                        EmailRetention.ANONYMIZED_CONTENT,
                                        OrderReminderRepository.isSettled("incoming", "0")))
                .param("now", utc(clock.instant()))
                .param("ids", texts(emails, Email::id))
                .param("kinds", texts(emails, Email::kind))
                .param("causes", texts(emails, Email::cause))
                .param("sources", ofSource(emails, Email.Source::service))
                .param("versions", ofSource(emails, Email.Source::version))
                .param("customers", texts(emails, email -> customer(email.to())))
                .param("addresses", texts(emails, email -> address(email.to())))
                .param("languages", texts(emails, email -> language(email.to())))
                .param("contents", texts(emails, email -> json.writeValueAsString(email.content())))
                .param("dues", ofSchedule(emails, Email.Schedule::dueAt))
                .param("expiries", ofSchedule(emails, Email.Schedule::expiresAt))
                .param("priorities", texts(emails, email -> EmailPriority.of(email).rank))
                .param("neverOutdated", texts(EmailKind.NEVER_OUTDATED, EmailKind::name))
                .param("warnings", texts(EmailKind.WARNINGS, EmailKind::name))
                .param("hourlyQuota", EmailPriority.SHARE_PER_HOUR)
                .param("overQuota", EmailPriority.BEYOND_SHARE.rank)
                .param("unconfirmed", EmailPriority.UNCONFIRMED.rank)
                .query(RecordMapper.column(EmailId.class))
                .set();
    }

    /// Stores what the provider reported about an email after it was sent.
    public void addFeedback(EmailId id, String feedback) {
        jdbc.sql("update email set last_error = :feedback where id = :id")
                .param("feedback", feedback)
                .param("id", id.value())
                .update();
    }

    private static @Nullable String[] ofSource(
            Collection<Email> emails, Function<Email.Source, Object> column) {
        return texts(emails, email -> email.source() == null ? null : column.apply(email.source()));
    }

    private static @Nullable String[] ofSchedule(
            Collection<Email> emails, Function<Email.Schedule, @Nullable Instant> column) {
        return texts(
                emails, email -> email.schedule() == null ? null : column.apply(email.schedule()));
    }

    private static @Nullable CustomerId customer(Addressee addressee) {
        return addressee instanceof Addressee.Customer(var id) ? id : null;
    }

    private static @Nullable String address(Addressee addressee) {
        return switch (addressee) {
            case Addressee.Customer _ -> null;
            case Addressee.Staff(var address) -> address;
            case Addressee.Address(var address, _) -> address;
        };
    }

    /// Returns null for customers and staff, whose language is looked up when the email is sent.
    private static @Nullable String language(Addressee addressee) {
        return addressee instanceof Addressee.Address(_, var language) ? language.code() : null;
    }
}
