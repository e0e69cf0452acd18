package com.winemall.notification.sending;

import static com.winemall.starter.database.jdbc.SqlArrays.longs;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.email.EmailId;
import com.winemall.notification.email.EmailPriority;
import com.winemall.notification.email.EmailSettings;
import com.winemall.notification.email.EmailStatus;
import com.winemall.notification.email.OrderReminderRepository;
import com.winemall.notification.email.OutdatedEmails;
import com.winemall.notification.email.SendingLimitCache;
import com.winemall.notification.provider.SendResult;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.language.Languages;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapperResultSetExtractor;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcOperations;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Claims emails for sending, and stores the results.
///
/// The rate limit and the leases have the time of the database, which all instances share. While an
/// email is SENDING, its `due_at` is the end of its lease. All other times come from the [Clock].
@Repository
class EmailClaimRepository implements RetentionPolicyProvider {

    /// Each claim costs at least three commits, however few emails it has.
    static final Duration CLAIM_INTERVAL = Duration.ofMillis(400);

    /// A claim gets the slots that begin within this time, which last until the next claim.
    private static final Duration SLOTS_AHEAD = Duration.ofMillis(500);

    /// The SQL expression for the `content` of an email to an unconfirmed address. An order
    /// confirmation, a refund and an invoice follow a captured payment, unless the order was free.
    private static final String WITHOUT_CUSTOMER_INPUT =
            """
            case when kind = 'ORDER_REFUNDED'
                      or (kind in ('ORDER_PAID', 'INVOICE_ISSUED') and content ->> 'total' <> '0')
                 then content
                 else (content::jsonb - 'deliveryAddress' - 'attachedInvoice'
                                      #- '{contract,deliveryAddress}')::json
            end
            """;

    /// Selects and locks the due emails, each with its next status.
    ///
    /// Outdated emails are cancelled here, because every attempt passes through this query, in
    /// whatever order the messages arrived. An email that outdates another one waits while the
    /// other is being sent, so that it cannot overtake it. This works because instances claim one
    /// after the other, and see each other's claims.
    ///
    /// The first condition on `due_at` follows from the second, which cannot limit an index scan.
    /// `offset 0` keeps each `exists` a lookup for one email. If PostgreSQL expects many due
    /// emails, it would otherwise hash the subquery, and join the whole table with itself for each
    /// claim.
    private static final String DUE =
            """
            select m.id, c.email, c.name, c.locale, c.unsubscribe_token, c.unclaimed,
                   c.unconfirmed, c.guest,
                   case when c.deleted then 'RECIPIENT_DELETED'
                        when m.expires_at <= :now or %3$s then 'WITHDRAWN'
                        when (m.cause like '%%/notice/%%' or m.kind in (%4$s)
                              or m.kind = 'PAYMENT_REQUEST' and not m.awaited)
                             and exists (select 1
                                         from email earlier, email later
                                         where earlier.id = m.id and %1$s
                                         offset 0)
                        then 'WITHDRAWN'
                        when m.kind = any(:needingConsent::text[]) and c.id is not null
                             and c.marketing_consent_at is null then 'WITHDRAWN'
                        when c.minor and m.kind = any(:offers::text[]) then 'WITHDRAWN'
                        when s.id is not null then 'SUPPRESSED'
                        else 'SENDING'
                   end as status,
                   'an email to this address ' || s.detail || ', '
                   || to_char(s.since at time zone 'UTC',
                              'YYYY-MM-DD"T"HH24:MI:SS"Z"') as suppressed_because
            from email m
            left join customer c on c.id = m.customer_id
            left join email_suppression s
                   on s.address = lower(coalesce(m.address, c.email))
                  and s.lifted_at is null
            where m.status in ('PENDING', 'SENDING')
              and m.submitted_at is null
              and m.priority in (%2$s) and m.due_at <= greatest(:now, now())
              and m.due_at <= case m.status when 'SENDING' then now() else :now end
              and m.kind = any(:kinds::text[])
              and (m.customer_version is null or m.customer_version <= c.version)
              and (m.kind not in (%5$s)
                   or not exists (select 1
                                  from email earlier, email later
                                  where later.id = m.id
                                    and earlier.status = 'SENDING' and %1$s
                                  offset 0))
            order by m.priority, m.due_at
            limit :max
            for update of m skip locked
            """
                    .formatted(
                            OutdatedEmails.LATER_OUTDATES_EARLIER,
                            EmailPriority.RANKS,
                            OrderReminderRepository.isSettled("m", "m.sent_count"),
                            OutdatedEmails.CHECKED_KINDS,
                            OutdatedEmails.WAITING_KINDS);

    /// Claims one email for each free slot of the rate limit. Slots are evenly spaced, and an
    /// unused one is lost, so no burst follows.
    ///
    /// Instances claim one after the other, under the lock of `email_rate_limit`. Should the driver
    /// commit [#BEGIN_CLAIM] separately, the locked row may differ from the one in this statement's
    /// snapshot. It has then missed another claim, gets no `slot`, and claims nothing.
    ///
    /// An unconfirmed address may be a stranger's, so its emails leave out what the customer has
    /// typed: the name, and until money is captured the delivery address and an invoice.
    ///
    /// An order confirmation is retried without its invoice, so that a PDF cannot hold it up.
    private static final String CLAIM =
            """
            with rate_limit as materialized (select next_slot_at from email_rate_limit where id for update),
            slot as materialized (
                select (extract(epoch from greatest(next_slot_at - clock_timestamp(), '0'))
                        * 1e9)::bigint as wait_nanos
                from rate_limit
                where next_slot_at = (select next_slot_at from email_rate_limit where id)),
            due as materialized (
                select * from (%s) as candidate
                limit coalesce((select 1 + (:aheadNanos - wait_nanos - 1) / :slotNanos
                                from slot
                                where wait_nanos < :aheadNanos), 0)),
            claimed as (
                update email m
                set status = due.status,
                    claim = case due.status when 'SENDING' then gen_random_uuid() end,
                    attempts = m.attempts
                               + case due.status when 'SENDING' then 1 else 0 end,
                    content = case when m.kind in ('ORDER_PAID', 'ORDER_REFUNDED') and m.attempts > 0
                        then (m.content::jsonb - 'invoiceNumber' - 'attachedInvoice')::json
                        else m.content end,
                    last_error = coalesce(due.suppressed_because, m.last_error),
                    due_at = clock_timestamp() + :lease * interval '1 millisecond'
                from due
                where m.id = due.id
                returning m.id, m.claim, m.kind, m.cause, m.customer_id, m.content,
                          m.attempts, m.status, m.priority, due.name, due.unconfirmed,
                          coalesce(m.address, due.email) as address,
                          due.unsubscribe_token, due.unclaimed, due.guest,
                          coalesce(due.locale, m.language) as language),
            advanced as (
                update email_rate_limit
                set next_slot_at = greatest(next_slot_at, clock_timestamp())
                                + slots * :slotNanos / 1000 * interval '1 microsecond'
                from (select count(*) as slots from claimed where status = 'SENDING') as used
                where id and slots > 0)
            select id, claim, kind, cause, customer_id, attempts, address, language,
                   case when unconfirmed then %s else content end as content,
                   case when not unconfirmed then name end as name,
                   unsubscribe_token, unclaimed is true as unclaimed, guest is true as guest,
                   wait_nanos,
                   %s is true as has_quota
            from claimed, slot
            where status = 'SENDING'
            """
                    .formatted(DUE, WITHOUT_CUSTOMER_INPUT, EmailQuotaLimiter.HAS_QUOTA);

    /// Waits for the previous claim before [#CLAIM] takes its snapshot, so that concurrent claims
    /// all succeed. Both statements share one round trip and one implicit transaction.
    ///
    /// It also makes PostgreSQL read the index of due emails in order. Its statistics lag behind
    /// under peak load, and would make it sort the whole backlog for each claim.
    private static final String BEGIN_CLAIM =
            """
            select set_config('enable_seqscan', 'off', true),
                   set_config('enable_bitmapscan', 'off', true)
            from email_rate_limit where id for update;
            """;

    /// Cancels the separate emails of the invoices that `finished` confirmations have delivered.
    /// Their causes begin with the order ID. One that is locked is being claimed or dropped anyway.
    private static final String CANCEL_ENCLOSED_INVOICES =
            """
            update email
            set status = 'WITHDRAWN', last_error = 'sent with the confirmation'
            where id = any(array(
                select fallback.id
                from finished,
                     lateral (select id, status from email
                              where cause between left(finished.cause, 36) and left(finished.cause, 36) || '/z'
                                and kind = 'INVOICE_ISSUED' and content ->> 'number' = invoice
                              limit 1
                              for no key update skip locked) as fallback
                where invoice is not null and fallback.status = 'PENDING'))
            """;

    private static final String SKIP_LOCKED = "skip locked";
    private static final String WAIT_IF_LOCKED = "";

    private final NamedParameterJdbcOperations statements;
    private final JdbcClient jdbc;
    private final EmailSettings settings;
    private final CurrentSettings currentSettings;
    private final SendingLimitCache limits;
    private final EmailQuotaLimiter quotas;
    private final Clock clock;

    EmailClaimRepository(
            NamedParameterJdbcOperations statements,
            EmailSettings settings,
            SendingLimitCache limits,
            CurrentSettings currentSettings,
            Clock clock) {
        this.statements = statements;
        this.jdbc = JdbcClient.create(statements);
        this.settings = settings;
        this.currentSettings = currentSettings;
        this.limits = limits;
        this.quotas = new EmailQuotaLimiter(jdbc, settings, clock);
        this.clock = clock;
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(quotas.retentionPolicy());
    }

    /// Claims emails that are due, as many as the rate and the caller allow. If an instance crashes
    /// before it calls the provider, its emails are due again when its lease ends.
    ///
    /// Call this outside a transaction, so that no shared lock is held across a round trip.
    List<ClaimedEmail> claim(int max) {
        var slotLength = Duration.ofNanos(Math.round(1e9 / limits.perSecond()));
        var parameters =
                new MapSqlParameterSource()
                        .addValue("kinds", limits.sendableKinds().toArray(String[]::new))
                        .addValue(
                                "needingConsent", EmailKind.NEEDING_CONSENT.toArray(String[]::new))
                        .addValue("offers", texts(EmailKind.OFFERS, kind -> kind))
                        .addValue("now", utc(clock.instant()))
                        .addValue("max", max)
                        .addValue("aheadNanos", SLOTS_AHEAD.toNanos())
                        .addValue("slotNanos", slotLength.toNanos())
                        .addValue("lease", settings.lease().toMillis());
        var rows =
                Objects.requireNonNull(
                        statements.execute(
                                BEGIN_CLAIM + CLAIM,
                                parameters,
                                EmailClaimRepository::readClaimed));
        limits.countClaimed(rows.size());
        var emails =
                IntStream.range(0, rows.size())
                        .mapToObj(slot -> claimed(rows.get(slot), slotLength.multipliedBy(slot)))
                        .toList();
        boolean hasQuota = rows.stream().anyMatch(ClaimedRow::hasQuota);
        return hasQuota ? quotas.cancelExcess(emails) : emails;
    }

    private static List<ClaimedRow> readClaimed(PreparedStatement statement) throws SQLException {
        statement.execute();
        statement.getMoreResults();
        try (var rows = statement.getResultSet()) {
            return new RowMapperResultSetExtractor<>(RecordMapper.of(ClaimedRow.class))
                    .extractData(rows);
        }
    }

    private ClaimedEmail claimed(ClaimedRow row, Duration slotStart) {
        var shop = currentSettings.get();
        var language =
                row.language == null
                        ? settings.staffLanguageIn(shop)
                        : shop.languageFor(Languages.closestTo(row.language));
        var recipient =
                new Recipient(
                        row.address,
                        row.name,
                        language,
                        row.unsubscribeToken,
                        row.unclaimed,
                        row.guest);
        return new ClaimedEmail(
                row.id,
                row.claim,
                row.kind,
                row.cause,
                row.customerId,
                recipient,
                row.content,
                row.attempts,
                slotStart.plusNanos(row.waitNanos));
    }

    /// Records that the request to the provider starts. This must be committed before the request,
    /// because from then on the provider may have the email, and no other instance may send it.
    ///
    /// Emails that are locked are skipped, because a statement that waits for a consumer while it
    /// holds other emails can deadlock with it (see `EmailLockRepository`).
    ///
    /// @return the emails that may be sent: those that are still claimed, have not expired, and
    ///   whose lease is long enough for the request
    Set<EmailId> startSending(List<ClaimedEmail> emails) {
        return updateStarted(emails, SKIP_LOCKED);
    }

    /// Like [#startSending], but waits if the email is locked.
    boolean startSendingWaitingForLock(ClaimedEmail email) {
        return !updateStarted(List.of(email), WAIT_IF_LOCKED).isEmpty();
    }

    private Set<EmailId> updateStarted(List<ClaimedEmail> emails, String ifLocked) {
        return jdbc.sql(
                        """
                        with locked as materialized (
                            select id from email where id = any(:ids::uuid[]) for no key update %s)
                        update email m
                        set submitted_at = :now
                        from unnest(:ids::uuid[], :claims::uuid[]) as sender (id, claim)
                        join locked using (id)
                        where m.id = sender.id and m.claim = sender.claim and m.status = 'SENDING'
                          and m.due_at > clock_timestamp() + :timeout * interval '1 millisecond'
                          and (m.expires_at is null or m.expires_at > :now)
                        returning m.id
                        """
                                .formatted(ifLocked))
                .param("ids", texts(emails, ClaimedEmail::id))
                .param("claims", texts(emails, ClaimedEmail::claim))
                .param("now", utc(clock.instant()))
                .param("timeout", settings.sendTimeout().toMillis())
                .query(RecordMapper.column(EmailId.class))
                .set();
    }

    /// Marks emails as IN_DOUBT if their lease ended during the request to the provider, which
    /// usually means that their instance crashed. If the instance was only slow, it can still store
    /// its result, until the email is resent.
    ///
    /// @return their ids and kinds
    List<InDoubt> findInDoubt() {
        return jdbc.sql(
                        """
                        with overdue as materialized (
                            select m.id, coalesce(c.deleted, false) as deleted
                            from email m
                            left join customer c on c.id = m.customer_id
                            where m.status = 'SENDING'
                              and m.submitted_at is not null
                              and m.due_at <= now()
                            for update of m skip locked),
                        changed as (
                            update email m
                            set status = case when deleted then 'RECIPIENT_DELETED' else 'IN_DOUBT' end,
                                claim = case when deleted then null else m.claim end,
                                submitted_at = case when deleted then null else m.submitted_at end,
                                last_error = 'the sending instance crashed during the call to the provider at '
                                             || to_char(m.submitted_at at time zone 'UTC',
                                                        'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')
                            from overdue
                            where m.id = overdue.id
                            returning m.id, m.kind, m.status)
                        select id, kind from changed where status = 'IN_DOUBT'
                        """)
                .query(RecordMapper.of(InDoubt.class))
                .list();
    }

    /// Stores what came of attempts. Like [#startSending], it skips the emails that are locked. An
    /// email that is [held][SendResult.Held] keeps all its retries.
    ///
    /// @return the emails that were still claimed
    Set<EmailId> finish(List<Attempt> attempts) {
        return updateFinished(attempts, SKIP_LOCKED);
    }

    /// Like [#finish], but waits if the email is locked.
    boolean finishWaitingForLock(Attempt attempt) {
        return !updateFinished(List.of(attempt), WAIT_IF_LOCKED).isEmpty();
    }

    private Set<EmailId> updateFinished(List<Attempt> attempts, String ifLocked) {
        return jdbc.sql(
                        """
                        with locked as materialized (
                            select id from email where id = any(:ids::uuid[]) for no key update %s),
                        finished as (
                            update email m
                            set status = attempt.status,
                                claim = null,
                                attempts = case when attempt.is_held then 1 else m.attempts end,
                                submitted_at = case attempt.status when 'IN_DOUBT' then m.submitted_at end,
                                due_at = :now + attempt.retry_in * interval '1 millisecond',
                                language = attempt.language,
                                subject = coalesce(attempt.subject, m.subject),
                                sent_text = case when attempt.status in ('SENT', 'IN_DOUBT')
                                                      and m.sent_text is distinct from ''
                                                 then attempt.text else m.sent_text end,
                                last_error = coalesce(attempt.error, m.last_error),
                                message_id = coalesce(attempt.message_id, m.message_id),
                                sent_count = m.sent_count
                                             + case when attempt.status = 'SENT' then 1 else 0 end,
                                sent_at = case when attempt.status = 'SENT' then :now else m.sent_at end
                            from unnest(:ids::uuid[], :claims::uuid[], :statuses::text[],
                                        :languages::text[], :subjects::text[], :errors::text[],
                                        :messages::text[], :retries::bigint[], :texts::text[],
                                        :held::boolean[])
                                 as attempt (id, claim, status, language, subject, error, message_id, retry_in,
                                         text, is_held)
                            join locked using (id)
                            where m.id = attempt.id and m.claim = attempt.claim
                            returning m.id, m.cause,
                                      case when m.kind in ('ORDER_PAID', 'ORDER_REFUNDED') and m.status = 'SENT'
                                           then m.content ->> 'invoiceNumber' end as invoice),
                        enclosed as (%s)
                        select id from finished
                        """
                                .formatted(ifLocked, CANCEL_ENCLOSED_INVOICES))
                .param("ids", texts(attempts, attempt -> attempt.email().id()))
                .param("claims", texts(attempts, attempt -> attempt.email().claim()))
                .param("now", utc(clock.instant()))
                .param("statuses", texts(attempts, Attempt::status))
                .param("languages", texts(attempts, it -> it.email().recipient().language().code()))
                .param("subjects", texts(attempts, Attempt::subject))
                .param("texts", texts(attempts, Attempt::text))
                .param("held", texts(attempts, it -> it.result() instanceof SendResult.Held))
                .param("errors", texts(attempts, Attempt::error))
                .param("messages", texts(attempts, Attempt::messageId))
                .param("retries", longs(attempts, attempt -> attempt.retryIn().toMillis()))
                .query(RecordMapper.column(EmailId.class))
                .set();
    }

    /// @param hasQuota whether [EmailQuotaLimiter] may have to count the email
    private record ClaimedRow(
            EmailId id,
            UUID claim,
            EmailKind kind,
            String cause,
            @Nullable CustomerId customerId,
            String address,
            @Nullable String name,
            @Nullable String language,
            @Nullable String unsubscribeToken,
            boolean unclaimed,
            boolean guest,
            String content,
            int attempts,
            long waitNanos,
            boolean hasQuota) {}

    record InDoubt(EmailId id, String kind) {}

    /// A finished attempt to send an email.
    ///
    /// @param subject the subject line; null if rendering failed
    /// @param text the body kept for staff; null except for order emails
    /// @param retryIn the delay until the next attempt; used only if the email was postponed or
    ///   held
    record Attempt(
            ClaimedEmail email,
            @Nullable String subject,
            @Nullable String text,
            SendResult result,
            Duration retryIn) {

        EmailStatus status() {
            return switch (result) {
                case SendResult.Sent _ -> EmailStatus.SENT;
                case SendResult.Postponed _, SendResult.Held _ -> EmailStatus.PENDING;
                case SendResult.Failed _, SendResult.Bounced _ -> EmailStatus.FAILED;
                case SendResult.Obsolete _ -> EmailStatus.WITHDRAWN;
                case SendResult.InDoubt _ -> EmailStatus.IN_DOUBT;
            };
        }

        private @Nullable String messageId() {
            return result instanceof SendResult.Sent(var messageId) ? messageId : null;
        }

        @Nullable String error() {
            return switch (result) {
                case SendResult.Sent _ -> null;
                case SendResult.Postponed(var reason) -> reason;
                case SendResult.Held(var reason) -> reason;
                case SendResult.Failed(var reason) -> reason;
                case SendResult.Bounced(var reason) -> reason;
                case SendResult.Obsolete(var reason) -> reason;
                case SendResult.InDoubt(var reason) -> reason;
            };
        }
    }
}
