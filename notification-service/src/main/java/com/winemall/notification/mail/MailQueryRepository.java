package com.winemall.notification.mail;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.notification.content.MailKind;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.web.CachedValue;
import com.winemall.starter.web.Paging;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Repository;

/// Reads the table `mail` for operators, gauges and other features.
@Repository
public class MailQueryRepository {

    private static final String SELECT =
            """
            select m.id, m.kind, coalesce(m.address, c.email) as recipient, m.language, m.subject,
                   m.status, m.attempts, m.cause, m.last_error, m.created_at, m.sent_at
            from mail m
            left join customer c on c.id = m.customer_id
            """;

    private final JdbcClient jdbc;
    private final CachedValue<Long> total = new CachedValue<>();
    private final Clock clock;

    MailQueryRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// The newest first.
    public List<MailSummary> list(Filter filter, Paging paging) {
        return filtered(
                        SELECT
                                + where(filter)
                                + (paging.after() == null ? "" : " and m.id < :after")
                                + " order by m.id desc limit :size offset :offset",
                        filter)
                .param("after", paging.after())
                .param("size", paging.size())
                .param("offset", paging.offset())
                .query(RecordMapper.of(MailSummary.class))
                .list();
    }

    /// Returns the total for a page of the [#list].
    public long count(Filter filter, Paging paging) {
        if (paging.exactTotal()) {
            return filter.isAll() ? total.get(() -> count(filter)) : count(filter);
        }
        var rows = "from mail m" + where(filter) + " order by m.id desc";
        return filtered(paging.countQuery(rows), filter).query(Long.class).single();
    }

    public long count(Filter filter) {
        return filtered("select count(*) from mail m" + where(filter), filter)
                .query(Long.class)
                .single();
    }

    public Optional<MailSummary> find(MailId id) {
        return jdbc.sql(SELECT + "where m.id = :id")
                .param("id", id.value())
                .query(MailSummary.class)
                .optional();
    }

    /// Returns the stored content of a mail. Returns empty if there is no such mail, or if only a
    /// newer version of this service knows its kind.
    public Optional<StoredContent> content(MailId id) {
        return jdbc.sql(
                        """
                        select m.kind, m.facts as json, c.name, coalesce(m.language, c.locale) as language,
                               nullif(m.sent_text, '') as sent_text
                        from mail m
                        left join customer c on c.id = m.customer_id
                        where m.id = :id and m.kind = any(:kinds::text[])
                        """)
                .param("id", id.value())
                .param("kinds", MailKind.NAMES.toArray(String[]::new))
                .query(StoredContent.class)
                .optional();
    }

    /// Returns the customer who was emailed about an order.
    Optional<CustomerId> customerOf(OrderId order) {
        return jdbc.sql(
                        """
                        select customer_id from mail
                        where cause = :id::text and customer_id is not null
                          and kind in ('PAYMENT_REQUEST', 'RESERVED_AFTER_WAIT', 'WAIT_STARTED', 'ORDER_PAID')
                        limit 1
                        """)
                .param("id", order.value())
                .query(UUID.class)
                .optional()
                .map(CustomerId::new);
    }

    /// Returns whether a later mail has made this one untrue.
    public boolean isOutdated(MailId id) {
        return jdbc.sql(
                        "select exists (select from mail earlier, mail later where earlier.id = :id and %s)"
                                .formatted(OutdatedMails.LATER_OUTDATES_EARLIER))
                .param("id", id.value())
                .query(Boolean.class)
                .single();
    }

    public boolean isSuppressed(MailId id) {
        return jdbc.sql(
                        """
                        select exists (select 1
                                       from mail m
                                       left join customer c on c.id = m.customer_id
                                       join mail_suppression s
                                         on s.address = lower(coalesce(m.address, c.email))
                                        and s.lifted_at is null
                                       where m.id = :id)
                        """)
                .param("id", id.value())
                .query(Boolean.class)
                .single();
    }

    /// Counts the mails that are due or being sent, by kind. The condition on `due_at` keeps the
    /// index scan from reading all future reminders. It excludes no retries, because those are due
    /// within minutes, and no claimed mails, whose leases have the database's time.
    public Map<MailKind, Waiting> waiting() {
        Map<MailKind, Waiting> waiting = new EnumMap<>(MailKind.class);
        jdbc.sql(
                        """
                        select kind, count(*) as mails,
                               extract(epoch from :now - min(asked_at)
                                       filter (where priority <> :beyondShare)) as oldest_age
                        from mail
                        where status in ('PENDING', 'SENDING')
                          and asked_at <= :now
                          and priority in (%s)
                          and due_at <= greatest(:now, now()) + interval '5 minutes'
                          and kind = any(:kinds::text[])
                        group by kind
                        """
                                .formatted(MailPriority.RANKS))
                .param("now", utc(clock.instant()))
                .param("beyondShare", MailPriority.BEYOND_SHARE.rank)
                .param("kinds", MailKind.NAMES.toArray(String[]::new))
                .query(row -> {
                    waiting.put(
                            MailKind.valueOf(row.getString("kind")),
                            new Waiting(
                                    row.getLong("mails"),
                                    Duration.ofSeconds(row.getLong("oldest_age"))));
                });
        return waiting;
    }

    /// Counts the mails of all kinds that are due or being sent.
    public long backlog() {
        return waiting().values().stream().mapToLong(Waiting::mails).sum();
    }

    /// Counts the mails about one cause.
    public Delivery delivery(String cause) {
        return jdbc.sql(
                        """
                        select count(*) as recipients,
                               count(*) filter (where status = 'SENT') as sent,
                               count(*) filter (where status in ('PENDING', 'SENDING')) as waiting
                        from mail
                        where cause = :cause
                        """)
                .param("cause", cause)
                .query(Delivery.class)
                .single();
    }

    /// Returns the payment deadlines of these orders, as the mails to their customers stated them.
    public Map<OrderId, Instant> paymentDeadlines(Set<OrderId> orders) {
        return deadlines(
                orders, "paymentDueAt", MailKind.PAYMENT_REQUEST, MailKind.RESERVED_AFTER_WAIT);
    }

    /// Returns the pick-up deadlines of these orders, as the mails to their customers stated them.
    public Map<OrderId, Instant> pickupDeadlines(Set<OrderId> orders) {
        return deadlines(orders, "collectBy", MailKind.ORDER_READY);
    }

    /// If an order has several such mails, the newest one counts. Each order is looked up by
    /// itself, because for a join on a range PostgreSQL compares each order with all mails.
    private Map<OrderId, Instant> deadlines(Set<OrderId> orders, String name, MailKind... kinds) {
        Map<OrderId, Instant> deadlines = new HashMap<>();
        if (!orders.isEmpty()) {
            jdbc.sql(
                            """
                            select wanted.id, newest.facts ->> :name as due_at
                            from unnest(:orders::text[]) as wanted (id),
                                 lateral (select facts
                                          from mail
                                          where cause between wanted.id and wanted.id || '/z'
                                            and kind = any(:kinds::text[])
                                          order by told_version desc
                                          limit 1) as newest
                            """)
                    .param("name", name)
                    .param("orders", texts(orders, id -> id))
                    .param("kinds", texts(List.of(kinds), kind -> kind))
                    .query(row -> {
                        deadlines.put(
                                new OrderId(UUID.fromString(row.getString("id"))),
                                Instant.parse(row.getString("due_at")));
                    });
        }
        return deadlines;
    }

    private StatementSpec filtered(String sql, Filter filter) {
        return jdbc.sql(sql)
                .param("cause", filter.cause())
                .param("recipient", filter.recipient())
                .param("customer", filter.customer() == null ? null : filter.customer().value());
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
                    filter.status() == MailStatus.PENDING || filter.status() == MailStatus.SENDING;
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
        return "m.id = any(array(select id from mail where " + condition + "))";
    }

    /// How far the mails about one cause are. Those that are neither sent nor waiting were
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
    public record MailSummary(
            MailId id,
            String kind,
            @Nullable String recipient,
            @Nullable String language,
            @Nullable String subject,
            MailStatus status,
            int attempts,
            String cause,
            @Nullable String lastError,
            Instant createdAt,
            @Nullable Instant sentAt) {}

    /// @param json the serialised [MailContent]
    /// @param name the name of the recipient; absent for staff
    /// @param language the email language; null for staff emails before the first attempt
    /// @param sentText the text of a sent order email, retained until the account is deleted
    public record StoredContent(
            MailKind kind,
            String json,
            @Nullable String name,
            @Nullable String language,
            @Nullable String sentText) {}

    /// @param oldestAge the time since the oldest email first became due. Emails over a customer's
    ///   share are excluded, so that one customer cannot trigger an alert
    public record Waiting(long mails, Duration oldestAge) {}

    /// A filter for mails. Fields that are null do not restrict the list.
    ///
    /// @param recipient an address, compared case-insensitively
    /// @param customer the recipient, matched by ID or email address
    public record Filter(
            @Nullable String cause,
            @Nullable String recipient,
            @Nullable MailStatus status,
            @Nullable CustomerId customer) {

        public Filter {
            recipient = recipient == null || recipient.isBlank() ? null : recipient;
        }

        boolean isAll() {
            return cause == null && recipient == null && status == null && customer == null;
        }

        public static Filter of(MailStatus status) {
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
