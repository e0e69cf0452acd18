package com.winemall.notification.email;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.OrderReady;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.order.OrderEvent.PaymentPageOpened;
import com.winemall.contracts.order.OrderEvent.PaymentRequestRevised;
import com.winemall.contracts.order.OrderEvent.PickupStoreRelocated;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.notification.content.EmailKind;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Cancels (status WITHDRAWN), postpones and corrects the unsent emails that ask a customer to pay
/// or to collect an order. The caller has locked the orders with [EmailLockRepository#lockOrders].
@Repository
public class OrderReminderRepository implements RetentionPolicyProvider {

    /// The kinds that say "Please complete your payment", as an SQL list.
    private static final String PAYMENT_REQUEST_KINDS = "'PAYMENT_REQUEST', 'RESERVED_AFTER_WAIT'";

    /// By then no message about a settled cause is still in flight.
    static final Duration SETTLED_RETENTION = Duration.ofDays(1);

    private final JdbcClient jdbc;
    private final Clock clock;

    OrderReminderRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Cancels the reminders and payment requests with these causes, such as paid orders. The
    /// causes are stored as *settled*: such an email that is enqueued later is cancelled too, since
    /// the messages arrive over two topics in any order.
    ///
    /// @return how many were cancelled
    public int cancelReminders(Set<String> causes) {
        if (causes.isEmpty()) {
            return 0;
        }
        return jdbc.sql(
                        """
                        with settled as (
                            insert into settled_cause (cause, settled_at)
                            select cause, :now
                            from unnest(:causes::text[]) as settled (cause)
                            order by cause
                            on conflict (cause) do nothing)
                        %s and cause = any(:causes::text[]) and %s
                        """
                                .formatted(
                                        UnsentEmailRepository.CANCEL,
                                        endsWithCause("email", "sent_count")))
                .param("now", utc(clock.instant()))
                .param("causes", texts(causes, cause -> cause))
                .update();
    }

    /// Undoes [#cancelReminders] for orders that have a balance due again, so that they can get a
    /// new reminder.
    public void allowRemindersAgain(Set<OrderId> orders) {
        if (orders.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        with unsettled as (delete from settled_cause where cause = any(:orders::text[]))
                        delete from email
                        where cause = any(:orders::text[]) and kind = 'OFFLINE_PAYMENT_REMINDER'
                          and status = 'WITHDRAWN'
                          and not exists (select from email_resend where email_id = email.id)
                        """)
                .param("orders", texts(orders, id -> id))
                .update();
    }

    /// Returns the SQL condition that an email is obsolete because its cause is settled. The first
    /// part spares most kinds of email the lookup, and `offset 0` keeps PostgreSQL from hashing all
    /// settled causes instead.
    public static String isSettled(String email, String sentCount) {
        return "%s and exists (select 1 from settled_cause s where s.cause = %s.cause offset 0)"
                .formatted(endsWithCause(email, sentCount), email);
    }

    /// Settling a cause cancels its reminders, and the payment requests that were never sent. All
    /// arguments are SQL.
    private static String endsWithCause(String email, String sentCount) {
        return "(%s.expires_at is not null or %s.kind in (%s) and %s = 0)"
                .formatted(email, email, PAYMENT_REQUEST_KINDS, sentCount);
    }

    /// Cancels the unsent emails that ask to pay these orders online. Unlike [#cancelReminders],
    /// this leaves room for the reminder of an offline payment.
    public void cancelPaymentRequests(Collection<OrderId> orders) {
        if (orders.isEmpty()) {
            return;
        }
        jdbc.sql(
                        "%s and cause = any(:orders::text[]) and kind in (%s, 'PAYMENT_REMINDER')"
                                .formatted(UnsentEmailRepository.CANCEL, PAYMENT_REQUEST_KINDS))
                .param("orders", texts(orders, id -> id))
                .update();
    }

    /// Holds back the unsent payment requests while their customers are on the provider's page. One
    /// that starts the payment window cannot wait, or a visitor could keep that from starting.
    public void postponePaymentRequests(List<PaymentPageOpened> payments) {
        if (payments.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        update email
                        set due_at = paying.until, first_due_at = paying.until
                        from unnest(:orders::text[], :times::timestamptz[]) as paying (order_id, until)
                        where cause = paying.order_id and kind in (%s)
                          and status in ('WAITING_FOR_ADDRESS', 'PENDING')
                          and due_at < paying.until and not awaited
                        """
                                .formatted(PAYMENT_REQUEST_KINDS))
                .param("orders", texts(payments, PaymentPageOpened::orderId))
                .param(
                        "times",
                        texts(
                                payments,
                                it ->
                                        Email.Schedule.afterCheckout(
                                                        it.openedAt(), it.paymentDueAt())
                                                .dueAt()))
                .update();
    }

    /// Moves the payment deadline in the emails about these orders. Emails that are sent from now
    /// on state the new deadline, and an unsent reminder is postponed by the same amount.
    public void extendPayments(List<PaymentExtended> extensions) {
        var deadlines = extensions.stream().map(it -> Map.entry(it.orderId(), it.paymentDueAt()));
        extend(
                "paymentDueAt",
                List.of(
                        EmailKind.PAYMENT_REQUEST,
                        EmailKind.RESERVED_AFTER_WAIT,
                        EmailKind.PAYMENT_REMINDER,
                        EmailKind.OFFLINE_PAYMENT_REMINDER),
                deadlines);
    }

    /// Postpones the reminders to collect these orders, and moves the deadline in them.
    public void extendPickups(List<OrderReady> extensions) {
        var deadlines = extensions.stream().map(it -> Map.entry(it.orderId(), it.collectBy()));
        extend("collectBy", List.of(EmailKind.PICKUP_REMINDER), deadlines);
    }

    /// Puts the new address into the older emails that name the store and may still be sent.
    public void moveStore(PickupStoreRelocated moved) {
        var store =
                Map.of(
                        "storeName",
                        moved.storeName(),
                        "storeAddress",
                        moved.storeAddress(),
                        "storeHours",
                        moved.storeHours());
        jdbc.sql(
                        """
                        update email
                        set content = (content::jsonb || :store::jsonb)::json,
                            source_version = case kind when 'PICKUP_REMINDER' then :version
                                                       else source_version end
                        where cause between :order and :order || '/z' and source_version < :version
                          and kind in ('PICKUP_REMINDER', 'ORDER_READY', 'PAYMENT_INSTRUCTIONS')
                          and status in ('WAITING_FOR_ADDRESS', 'PENDING', 'SENDING', 'IN_DOUBT')
                        """)
                .param("store", JsonMapper.shared().writeValueAsString(store))
                .param("order", moved.orderId().toString())
                .param("version", moved.version())
                .update();
    }

    /// Puts the present lines, amounts and deadline into the payment requests that still wait.
    ///
    /// @param revisions at most one for each order
    /// @return the orders whose payment request has this revision or a later one, so that they need
    ///   no further email
    public Set<OrderId> rewritePaymentRequests(Collection<Revision> revisions) {
        if (revisions.isEmpty()) {
            return Set.of();
        }
        return jdbc.sql(
                        """
                        with request as (
                            select email.id, revision.order_id, revision.version, revision.fields,
                                   coalesce((content ->> 'orderVersion')::bigint, 0) >= revision.version as is_current
                            from unnest(:orders::text[], :versions::bigint[], :fields::jsonb[])
                                 as revision (order_id, version, fields)
                            join email on cause = revision.order_id and kind in (%s)),
                        rewritten as (
                            update email
                            set content = (content::jsonb || fields
                                           || jsonb_build_object('orderVersion', request.version))::json
                            from request
                            where email.id = request.id and not is_current and sent_count = 0
                              and status in ('WAITING_FOR_ADDRESS', 'PENDING')
                            returning request.order_id)
                        select order_id::uuid from rewritten
                        union
                        select order_id::uuid from request where is_current
                        """
                                .formatted(PAYMENT_REQUEST_KINDS))
                .param("orders", texts(revisions, Revision::orderId))
                .param("versions", texts(revisions, Revision::version))
                .param(
                        "fields",
                        texts(revisions, it -> JsonMapper.shared().writeValueAsString(it.fields())))
                .query(RecordMapper.column(OrderId.class))
                .set();
    }

    /// @param version the order's version
    /// @param fields the components of `OrderEmail.PaymentRequest` to replace
    public record Revision(OrderId orderId, long version, Map<String, ?> fields) {}

    /// Puts what is left to pay into the reminder of a transfer, if that is older and not sent yet.
    public void reviseAmount(PaymentRequestRevised request) {
        if (request.method() != PaymentMethod.TRANSFER || request.amount() == 0) {
            return;
        }
        jdbc.sql(
                        """
                        update email
                        set content = jsonb_set(content::jsonb, '{amount}', to_jsonb(:amount::bigint))::json,
                            source_version = :version
                        where cause = :order and kind = 'OFFLINE_PAYMENT_REMINDER'
                          and source_version < :version
                          and status in ('WAITING_FOR_ADDRESS', 'PENDING', 'SENDING', 'IN_DOUBT')
                        """)
                .param("amount", request.amount())
                .param("order", request.orderId().toString())
                .param("version", request.version())
                .update();
    }

    /// @param field the name of the deadline in the content of these kinds of emails
    private void extend(
            String field, List<EmailKind> kinds, Stream<Map.Entry<OrderId, Instant>> deadlines) {
        Map<OrderId, Instant> latest =
                deadlines.collect(
                        Collectors.toMap(
                                Map.Entry::getKey,
                                Map.Entry::getValue,
                                BinaryOperator.maxBy(Instant::compareTo)));
        if (latest.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        update email
                        set content = jsonb_set(content::jsonb, array[:field::text],
                                              to_jsonb(extended.due_text))::json,
                            due_at = due_at + delay, first_due_at = first_due_at + delay,
                            expires_at = case when expires_at is not null then extended.due end
                        from (
                            select id as locked_id, due_text, due_text::timestamptz as due,
                                   case when expires_at is not null
                                             and status in ('WAITING_FOR_ADDRESS', 'PENDING')
                                        then due_text::timestamptz - expires_at
                                        else interval '0'
                                   end as delay
                            from unnest(:orders::text[], :dues::text[]) as requested (order_id, due_text)
                            join email on cause in (order_id, order_id || '/pickup')
                            where kind = any(:kinds::text[])
                              and (content ->> :field::text)::timestamptz < due_text::timestamptz
                            order by id
                            for update of email) as extended
                        where id = locked_id
                        """)
                .param("field", field)
                .param("kinds", texts(kinds, kind -> kind))
                .param("orders", texts(latest.keySet(), id -> id))
                .param("dues", texts(latest.values(), due -> due))
                .update();
    }

    /// Deletes the reminder about this cause, if it is older than this version and still waits.
    /// Unlike [#cancelReminders], this leaves room for another reminder about the same cause.
    public void deleteReminder(String cause, long version) {
        jdbc.sql(
                        """
                        delete from email
                        where cause = :cause and source_version < :version and expires_at is not null
                          and status in ('WAITING_FOR_ADDRESS', 'PENDING')
                          and not exists (select from email_resend where email_id = email.id)
                        """)
                .param("cause", cause)
                .param("version", version)
                .update();
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable("settled_cause", "settled_at < :before", SETTLED_RETENTION)
                        .rarely());
    }
}
