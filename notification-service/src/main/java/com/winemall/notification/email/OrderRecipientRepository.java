package com.winemall.notification.email;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Redirects the emails about a guest's order when it is claimed, or its address is corrected (ADR
/// 113). The caller holds the order's [lock][EmailLockRepository#lockOrders]. Both methods are
/// idempotent.
@Repository
public class OrderRecipientRepository {

    private static final String ABOUT_ORDER =
            "cause between :order and :order || '/z' and customer_id is not null";

    private final JdbcClient jdbc;
    private final IdGenerator ids;
    private final Clock clock;

    OrderRecipientRepository(JdbcClient jdbc, IdGenerator ids, Clock clock) {
        this.jdbc = jdbc;
        this.ids = ids;
        this.clock = clock;
    }

    /// Moves the order's past and future emails to the account, which then lists and erases them.
    /// If the account was deleted meanwhile, the past ones stay with the guest and are erased with
    /// it.
    public void reassign(OrderEvent.OrderClaimed claim) {
        if (store(claim, claim.customerId(), null)) {
            move(claim.orderId(), claim.customerId());
        }
    }

    private void move(OrderId order, CustomerId owner) {
        jdbc.sql(
                        """
                        update email set customer_id = :account, customer_version = null
                        where %s
                          and not exists (select from customer where id = :account and deleted)
                          and not exists (select from email own
                                          where (own.cause, own.kind, own.customer_id)
                                                = (email.cause, email.kind, :account))
                        """
                                .formatted(ABOUT_ORDER))
                .param("order", order.toString())
                .param("account", owner.value())
                .update();
    }

    /// Holds the order's emails back until the corrected address has arrived from user-service, and
    /// sends its confirmation and its invoices again.
    public void redirect(OrderEvent.OrderEmailCorrected correction) {
        if (!store(correction, correction.customerId(), correction.customerVersion())) {
            return;
        }
        // The guest may have taken the order back, and that event may arrive later.
        move(correction.orderId(), correction.customerId());
        var order = correction.orderId().toString();
        jdbc.sql(
                        "update email set customer_version = :version where status in ('WAITING_FOR_ADDRESS', 'PENDING', 'SENDING', 'IN_DOUBT') and "
                                + ABOUT_ORDER)
                .param("version", correction.customerVersion())
                .param("order", order)
                .update();
        sentDocuments(order).forEach(original -> copy(original, correction));
    }

    /// Omits emails that are still pending, or have a pending copy from an earlier correction.
    private List<EmailId> sentDocuments(String order) {
        return jdbc.sql(
                        """
                        select id from email
                        where %s and kind in ('ORDER_PAID', 'INVOICE_ISSUED') and cause not like '%%/corrected/%%'
                          and status in ('SENDING', 'SENT', 'FAILED', 'IN_DOUBT', 'SUPPRESSED')
                          and not exists (select from email copy
                                          where copy.cause between email.cause || '/corrected/'
                                                               and email.cause || '/corrected/z'
                                            and copy.kind = email.kind and copy.status = 'PENDING')
                        order by id
                        """
                                .formatted(ABOUT_ORDER))
                .param("order", order)
                .query(RecordMapper.column(EmailId.class))
                .list();
    }

    private void copy(EmailId original, OrderEvent.OrderEmailCorrected correction) {
        jdbc.sql(
                        """
                        insert into email (id, kind, cause, customer_id, customer_version, content, status,
                                           priority, due_at, first_due_at, created_at)
                        select :id, kind, cause || '/corrected/' || :version, customer_id, :version, content,
                               'PENDING', priority, :now, :now, :now
                        from email
                        where id = :original
                        """)
                .param("id", ids.next())
                .param("version", correction.customerVersion())
                .param("now", utc(clock.instant()))
                .param("original", original.value())
                .update();
    }

    /// @return false if this event, a newer one, or one about the same correction was stored before
    private boolean store(OrderEvent event, CustomerId customer, @Nullable Long customerVersion) {
        return jdbc.sql(
                                """
                                insert into order_recipient as stored (order_id, order_version, customer_id, customer_version)
                                values (?, ?, ?, ?::bigint)
                                on conflict (order_id) do update
                                set order_version = excluded.order_version, customer_id = excluded.customer_id,
                                    customer_version = excluded.customer_version
                                where stored.order_version < excluded.order_version
                                  and (stored.customer_version >= excluded.customer_version) is not true
                                """)
                        .param(event.orderId().toString())
                        .param(event.version())
                        .param(customer.value())
                        .param(customerVersion)
                        .update()
                > 0;
    }
}
