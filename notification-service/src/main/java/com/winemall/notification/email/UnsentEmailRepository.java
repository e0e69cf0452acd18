package com.winemall.notification.email;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.InvoiceIssued;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.EmailKind;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Cancels, rewrites and deletes queued emails. [OrderReminderRepository] has the changes that
/// follow from the course of an order.
@Repository
public class UnsentEmailRepository {

    /// Cancels the emails that match the condition which is appended, unless the request to the
    /// provider has begun.
    static final String CANCEL =
            """
            update email
            set status = 'WITHDRAWN', claim = null
            where submitted_at is null and status in ('WAITING_FOR_ADDRESS', 'PENDING', 'SENDING')
            """;

    private final JdbcClient jdbc;
    private final JsonMapper json = JsonMapper.builder().build();

    UnsentEmailRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Cancels a customer's unsent emails of one kind.
    ///
    /// @return how many were cancelled
    public int cancel(CustomerId customer, EmailKind kind, String causePrefix) {
        return jdbc.sql(
                        CANCEL
                                + "and customer_id = :customer and kind = :kind"
                                + " and starts_with(cause, :prefix)")
                .param("customer", customer.value())
                .param("kind", kind.name())
                .param("prefix", causePrefix)
                .update();
    }

    /// Cancels all unsent emails about this cause.
    public void cancelAll(String cause) {
        jdbc.sql(CANCEL + "and cause = :cause").param("cause", cause).update();
    }

    /// Replaces the content of the emails about this cause that still wait.
    public void rewrite(String cause, EmailContent content) {
        jdbc.sql(
                        "update email set content = :content::json where cause = :cause and status = 'PENDING'")
                .param("cause", cause)
                .param("content", json.writeValueAsString(content))
                .update();
    }

    /// Adds each order's first invoice to its confirmation, if that is still queued, and makes the
    /// confirmation due. An invoice that already has its own email is a duplicate, and is skipped.
    ///
    /// @return the IDs of the enclosed invoices
    public Set<UUID> encloseInConfirmations(List<InvoiceIssued> invoices, Instant now) {
        return jdbc.sql(
                        """
                        update email paid
                        set content = (paid.content::jsonb || jsonb_build_object(
                                'invoiceNumber', invoice.number,
                                'attachedInvoice', invoice.id))::json,
                            due_at = least(paid.due_at, :now),
                            first_due_at = least(paid.first_due_at, :now)
                        from unnest(:ids::uuid[], :orders::text[], :numbers::text[])
                             as invoice (id, order_id, number)
                        where paid.cause = invoice.order_id and paid.kind = 'ORDER_PAID'
                          and paid.attempts = 0 and paid.content ->> 'invoiceNumber' is null
                          and paid.status in ('WAITING_FOR_ADDRESS', 'PENDING')
                          and not exists (select from email own
                                          where own.cause = order_id || '/invoice/' || invoice.id)
                        returning invoice.id
                        """)
                .param("ids", texts(invoices, InvoiceIssued::invoiceId))
                .param("orders", texts(invoices, InvoiceIssued::orderId))
                .param("numbers", texts(invoices, InvoiceIssued::number))
                .param("now", utc(now))
                .query(RecordMapper.column(UUID.class))
                .set();
    }

    /// Adds each credit note whose own email is still queued to the queued email about a refund of
    /// its amount, and makes that due. Call it after enqueuing either, because they arrive in any
    /// order. Notes and refunds of equal amounts are paired in sequence.
    public void encloseCreditNotes(List<OrderId> orders, Instant now) {
        if (orders.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        with of_order as (
                            select email.id, kind, content, left(cause, 36) as order_id,
                                   attempts = 0 and status in ('WAITING_FOR_ADDRESS', 'PENDING') as is_queued
                            from unnest(:orders::text[]) as changed (id)
                            join email on cause between changed.id and changed.id || '/z'
                            where kind in ('ORDER_REFUNDED', 'INVOICE_ISSUED')),
                        note as (
                            select id, order_id, content, content ->> 'total' as amount,
                                   row_number() over (partition by order_id, content ->> 'total' order by id) as place
                            from of_order own
                            where is_queued and content ->> 'creditNote' = 'true'
                              and not exists (select from of_order
                                              where content ->> 'invoiceNumber' = own.content ->> 'number')),
                        refund as (
                            select id, order_id, content ->> 'amount' as amount,
                                   row_number() over (partition by order_id, content ->> 'amount' order by id) as place
                            from of_order
                            where is_queued and kind = 'ORDER_REFUNDED' and content ->> 'invoiceNumber' is null),
                        enclosed as (
                            update email
                            set content = (email.content::jsonb || jsonb_build_object(
                                    'invoiceNumber', note.content ->> 'number',
                                    'attachedInvoice', note.content ->> 'attachedInvoice'))::json,
                                due_at = least(due_at, :now),
                                first_due_at = least(first_due_at, :now)
                            from refund join note using (order_id, amount, place)
                            where email.id = refund.id and attempts = 0
                            returning note.id)
                        update email
                        set due_at = :fallbackAt, first_due_at = :fallbackAt
                        where id in (select id from enclosed) and attempts = 0
                        """)
                .param("orders", texts(orders.stream().distinct().toList(), id -> id))
                .param("now", utc(now))
                .param("fallbackAt", utc(Email.Schedule.asFallback(now).dueAt()))
                .update();
    }

    /// Deletes those of these emails that still wait. Unlike cancelling them, this leaves room for
    /// another email about the same cause.
    public void deleteWaiting(Collection<EmailId> ids) {
        if (ids.isEmpty()) {
            return;
        }
        jdbc.sql(
                        """
                        delete from email
                        where id = any(:ids::uuid[]) and status in ('WAITING_FOR_ADDRESS', 'PENDING')
                          and not exists (select from email_resend where email_id = email.id)
                        """)
                .param("ids", texts(ids, id -> id))
                .update();
    }
}
