package com.winemall.notification.email;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static java.util.stream.Collectors.toMap;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.notification.content.EmailKind;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.web.CachedValue;
import com.winemall.starter.web.Paging;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/// Reads the table `email` for operators, gauges and other features.
@Repository
public class EmailQueryRepository {

    private static final String SELECT =
            """
            select m.id, m.kind, coalesce(m.address, c.email) as recipient, m.language, m.subject,
                   m.status, m.attempts, m.cause, m.last_error, m.created_at, m.sent_at
            from email m
            left join customer c on c.id = m.customer_id
            """;

    /// From this offset on, it is cheaper to find all unsent emails than to read the skipped ones.
    private static final int LATE_OFFSET = 2_000;

    /// No index has the sent emails by ID, but two have all others. So this reads no skipped row.
    private static final String ONLY_SENT =
            """
             where not exists (
                select from (select id from email where status in ('PENDING', 'SENDING')
                             union all
                             select id from email where status in (%s)
                             offset 0) as unsent
                where unsent.id = m.id)
            """
                    .formatted(
                            EnumSet.complementOf(
                                            EnumSet.of(
                                                    EmailStatus.PENDING,
                                                    EmailStatus.SENDING,
                                                    EmailStatus.SENT))
                                    .stream()
                                    .map(it -> "'" + it + "'")
                                    .collect(Collectors.joining(", ")));

    private final JdbcClient jdbc;
    private final CachedValue<Long> total = new CachedValue<>();
    private final Clock clock;

    EmailQueryRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    public long sentInLast24Hours() {
        return jdbc.sql("select count(*) from email where status = 'SENT' and sent_at > :since")
                .param("since", utc(clock.instant().minus(Duration.ofDays(1))))
                .query(Long.class)
                .single();
    }

    /// The newest first. Earlier pages are skipped in an index, without reading and joining their
    /// rows.
    public List<EmailSummary> list(Filter filter, Paging paging) {
        return filtered(
                        SELECT
                                + "where m.id = any(array(select id from email m"
                                + where(filter, paging)
                                + (paging.after() == null ? "" : " and m.id < :after")
                                + " order by m.id desc limit :size offset :offset)) order by m.id desc",
                        filter)
                .param("after", paging.after())
                .param("size", paging.size())
                .param("offset", paging.offset())
                .query(RecordMapper.of(EmailSummary.class))
                .list();
    }

    /// Returns the total for a page of the [#list].
    public long count(Filter filter, Paging paging) {
        if (paging.exactTotal()) {
            return filter.isAll() ? total.get(() -> count(filter)) : count(filter);
        }
        var rows = "from email m" + where(filter, paging) + " order by m.id desc";
        return filtered(paging.countQuery(rows), filter).query(Long.class).single();
    }

    public long count(Filter filter) {
        return filtered("select count(*) from email m" + where(filter), filter)
                .query(Long.class)
                .single();
    }

    public Optional<EmailSummary> find(EmailId id) {
        return jdbc.sql(SELECT + "where m.id = :id")
                .param("id", id.value())
                .query(EmailSummary.class)
                .optional();
    }

    /// Returns the stored content of an email. Returns empty if there is no such email, or if only
    /// a newer version of this service knows its kind.
    public Optional<StoredContent> content(EmailId id) {
        return jdbc.sql(
                        """
                        select m.kind, m.content as json, c.name, coalesce(m.language, c.locale) as language,
                               nullif(m.sent_text, '') as sent_text
                        from email m
                        left join customer c on c.id = m.customer_id
                        where m.id = :id and m.kind = any(:kinds::text[])
                        """)
                .param("id", id.value())
                .param("kinds", EmailKind.NAMES.toArray(String[]::new))
                .query(StoredContent.class)
                .optional();
    }

    /// Returns the customer who was emailed about an order.
    public Optional<CustomerId> customerOf(OrderId order) {
        return jdbc.sql(
                        """
                        select customer_id from email
                        where cause = :id::text and customer_id is not null
                          and kind in ('PAYMENT_REQUEST', 'RESERVED_AFTER_WAIT', 'WAIT_STARTED', 'ORDER_PAID')
                        limit 1
                        """)
                .param("id", order.value())
                .query(UUID.class)
                .optional()
                .map(CustomerId::new);
    }

    /// Returns whether a later email has made this one untrue.
    public boolean isOutdated(EmailId id) {
        return jdbc.sql(
                        "select exists (select from email earlier, email later where earlier.id = :id and %s)"
                                .formatted(OutdatedEmails.LATER_OUTDATES_EARLIER))
                .param("id", id.value())
                .query(Boolean.class)
                .single();
    }

    /// Returns the ID of the email's customer, or nothing if it has none.
    public List<UUID> customerIdsOf(EmailId id) {
        return jdbc.sql("select customer_id from email where id = :id and customer_id is not null")
                .param("id", id.value())
                .query(RecordMapper.column(UUID.class))
                .list();
    }

    public boolean isSuppressed(EmailId id) {
        return jdbc.sql(
                        """
                        select exists (select 1
                                       from email m
                                       left join customer c on c.id = m.customer_id
                                       join email_suppression s
                                         on s.address = lower(coalesce(m.address, c.email))
                                        and s.lifted_at is null
                                       where m.id = :id)
                        """)
                .param("id", id.value())
                .query(Boolean.class)
                .single();
    }

    /// Counts the emails that are due or being sent, by kind. The condition on `due_at` keeps the
    /// index scan from reading all future reminders. It excludes no retries, because those are due
    /// within minutes, and no claimed emails, whose leases have the database's time.
    public Map<EmailKind, Waiting> waiting() {
        return jdbc
                .sql(
                        """
                        select kind, count(*) as emails,
                               extract(epoch from :now - min(first_due_at)
                                       filter (where priority <> :beyondShare)) as oldest_age
                        from email
                        where status in ('PENDING', 'SENDING')
                          and first_due_at <= :now
                          and priority in (%s)
                          and due_at <= greatest(:now, now()) + interval '5 minutes'
                          and kind = any(:kinds::text[])
                        group by kind
                        """
                                .formatted(EmailPriority.RANKS))
                .param("now", utc(clock.instant()))
                .param("beyondShare", EmailPriority.BEYOND_SHARE.rank)
                .param("kinds", EmailKind.NAMES.toArray(String[]::new))
                .query(WaitingKind.MAPPER)
                .list()
                .stream()
                .collect(toMap(WaitingKind::kind, WaitingKind::waiting));
    }

    /// Counts the emails of all kinds that are due or being sent.
    public long backlog() {
        return waiting().values().stream().mapToLong(Waiting::emails).sum();
    }

    /// Returns whether delivery as a whole is failing: an email has been due for ten minutes, or
    /// the newest three have failed, and no other was sent since they became due. One bad address
    /// or a long queue of bulk email is no such failure. IDs do not show which email was sent last,
    /// because reminders are written long before they are due.
    public boolean isDeliveryFailing() {
        return jdbc.sql(
                        """
                        with last_sent as materialized (
                            select coalesce(max(sent_at), '-infinity') as at from email where status = 'SENT')
                        select exists (select from email
                                       where status in ('PENDING', 'SENDING')
                                         and priority in (%s)
                                         and due_at <= greatest(:now, now()) + interval '5 minutes'
                                         and (priority = :ordinary or last_error is not null)
                                         and first_due_at <= :now - interval '10 minutes'
                                         and first_due_at > (select at from last_sent))
                               or (select count(*) = 3
                                   from (select status, first_due_at from email
                                         where status in ('SENT', 'FAILED', 'IN_DOUBT')
                                         order by id desc limit 3) as newest
                                   where status <> 'SENT' and first_due_at > (select at from last_sent))
                        """
                                .formatted(EmailPriority.RANKS))
                .param("now", utc(clock.instant()))
                .param("ordinary", EmailPriority.ORDINARY.rank)
                .query(Boolean.class)
                .single();
    }

    /// Counts the emails about one cause.
    public Delivery delivery(String cause) {
        return jdbc.sql(
                        """
                        select count(*) as recipients,
                               count(*) filter (where status = 'SENT') as sent,
                               count(*) filter (where status in ('PENDING', 'SENDING')) as waiting
                        from email
                        where cause = :cause
                        """)
                .param("cause", cause)
                .query(Delivery.class)
                .single();
    }

    /// Returns the payment deadlines of these orders, as the emails to their customers stated them.
    public Map<OrderId, Instant> paymentDeadlines(Set<OrderId> orders) {
        return deadlines(
                orders, "paymentDueAt", EmailKind.PAYMENT_REQUEST, EmailKind.RESERVED_AFTER_WAIT);
    }

    /// Returns the pick-up deadlines of these orders, as the emails to their customers stated them.
    public Map<OrderId, Instant> pickupDeadlines(Set<OrderId> orders) {
        return deadlines(orders, "collectBy", EmailKind.ORDER_READY);
    }

    /// If an order has several such emails, the newest one counts. Each order is looked up by
    /// itself, because for a join on a range PostgreSQL compares each order with all emails.
    private Map<OrderId, Instant> deadlines(Set<OrderId> orders, String name, EmailKind... kinds) {
        Map<OrderId, Instant> deadlines = new HashMap<>();
        if (!orders.isEmpty()) {
            jdbc.sql(
                            """
                            select requested.id::uuid, (newest.content ->> :name)::timestamptz as due_at
                            from unnest(:orders::text[]) as requested (id),
                                 lateral (select content
                                          from email
                                          where cause between requested.id and requested.id || '/z'
                                            and kind = any(:kinds::text[])
                                          order by source_version desc
                                          limit 1) as newest
                            """)
                    .param("name", name)
                    .param("orders", texts(orders, id -> id))
                    .param("kinds", texts(List.of(kinds), kind -> kind))
                    .query(RecordMapper.of(Deadline.class))
                    .list()
                    .forEach(it -> deadlines.put(it.id, it.dueAt));
        }
        return deadlines;
    }

    private StatementSpec filtered(String sql, Filter filter) {
        return jdbc.sql(sql)
                .param("cause", filter.cause())
                .param("recipient", filter.recipient())
                .param("customer", filter.customer() == null ? null : filter.customer().value());
    }

    private static String where(Filter filter, Paging paging) {
        return paging.offset() >= LATE_OFFSET && filter.equals(Filter.of(EmailStatus.SENT))
                ? ONLY_SENT
                : where(filter);
    }

    /// The status is a literal, so that PostgreSQL can use partial indexes. A filter with an index
    /// that is not ordered by ID runs in a subquery, because PostgreSQL would otherwise walk
    /// through all emails, newest first, to find its matches.
    private static String where(Filter filter) {
        List<String> conditions = new ArrayList<>(List.of("true"));
        if (filter.cause() != null) {
            // The range matches the order's id itself, and causes such as `<order id>/<version>`.
            conditions.add(subquery("cause between :cause and :cause || '/z'"));
        }
        if (filter.status() != null) {
            var status = "status = '" + filter.status() + "'";
            boolean isQueued =
                    filter.status() == EmailStatus.PENDING
                            || filter.status() == EmailStatus.SENDING;
            conditions.add(isQueued ? subquery(status) : status);
        }
        if (filter.recipient() != null) {
            conditions.add(
                    subquery(
                            """
                            customer_id = any(array(select id from customer
                                                    where lower(email) = lower(:recipient)))
                            or lower(address) = lower(:recipient)
                            """));
        }
        if (filter.customer() != null) {
            conditions.add(
                    subquery(
                            """
                            customer_id = :customer
                            or lower(address) = (select lower(email) from customer where id = :customer)
                            """));
        }
        return " where " + String.join(" and ", conditions);
    }

    private static String subquery(String condition) {
        return "m.id = any(array(select id from email where " + condition + "))";
    }

    /// How far the emails about one cause are. Those that are neither sent nor waiting were
    /// withdrawn or suppressed, have failed, or are in doubt.
    public record Delivery(int recipients, int sent, int waiting) {}

    /// An email and its delivery status.
    ///
    /// @param id the email ID
    /// @param kind the email type; not an enum, because later versions may add types
    /// @param recipient the recipient's address; absent if unknown or if the account was deleted
    /// @param language the email language; absent until the first attempt
    /// @param subject the subject line; absent until the first attempt
    /// @param status the delivery status. `IN_DOUBT` means that the provider may or may not have
    ///   sent the email, and `WITHDRAWN` that it was dropped, for example because it expired
    /// @param attempts the number of send attempts
    /// @param cause the identifier of the event that triggered the email
    /// @param lastError the most recent error, if any
    /// @param createdAt the creation time
    /// @param sentAt when the email was sent
    public record EmailSummary(
            EmailId id,
            String kind,
            @Nullable String recipient,
            @Nullable String language,
            @Nullable String subject,
            EmailStatus status,
            int attempts,
            String cause,
            @Nullable String lastError,
            Instant createdAt,
            @Nullable Instant sentAt) {}

    /// @param json the serialised [EmailContent]
    /// @param name the name of the recipient; absent for staff
    /// @param language the email language; null for staff emails before the first attempt
    /// @param sentText the text of a sent order email, retained until the account is deleted
    public record StoredContent(
            EmailKind kind,
            String json,
            @Nullable String name,
            @Nullable String language,
            @Nullable String sentText) {}

    /// @param oldestAge the time since the oldest email first became due. Emails over a customer's
    ///   share are excluded, so that one customer cannot trigger an alert
    public record Waiting(long emails, Duration oldestAge) {}

    private record WaitingKind(EmailKind kind, Waiting waiting) {

        static final RecordMapper<WaitingKind> MAPPER =
                RecordMapper.of(WaitingKind.class)
                        .flatten(Waiting.class)
                        .nullFor("oldestAge", Duration.ZERO);
    }

    private record Deadline(OrderId id, Instant dueAt) {}

    /// A filter for emails. Fields that are null do not restrict the list.
    ///
    /// @param recipient an address, compared case-insensitively
    /// @param customer the recipient, matched by ID or email address
    public record Filter(
            @Nullable String cause,
            @Nullable String recipient,
            @Nullable EmailStatus status,
            @Nullable CustomerId customer) {

        public Filter {
            recipient = recipient == null || recipient.isBlank() ? null : recipient;
        }

        boolean isAll() {
            return cause == null && recipient == null && status == null && customer == null;
        }

        public static Filter of(EmailStatus status) {
            return new Filter(null, null, status, null);
        }

        public static Filter of(CustomerId customer) {
            return new Filter(null, null, null, customer);
        }

        public static Filter ofCause(String cause) {
            return new Filter(cause, null, null, null);
        }
    }
}
