package com.winemall.order.invoices;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.order.orders.queries.BuyerRepository;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Erases what invoices know about former customers: their billing addresses soon, and their
/// documents after the retention period. A document keeps its number and its amounts, so that its
/// series has no gap.
@Component
class InvoiceRetention implements RetentionPolicyProvider {

    private final BuyerRepository buyers;

    InvoiceRetention(BuyerRepository buyers) {
        this.buyers = buyers;
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.removedBy(this::deleteAddresses, Duration.ofHours(1)).rarely(),
                RetentionPolicy.removedBy(this::eraseDocuments, Duration.ZERO).rarely());
    }

    /// An address stays while an invoice may still have to copy it. The tasks of a trial do not
    /// count, because those that are left when the shop goes live are never done.
    private int deleteAddresses(JdbcClient jdbc, Instant before, int max) {
        return jdbc.sql(
                        """
                        delete from billing_address where order_id = any(array(
                            select order_id from billing_address join order_owner using (order_id)
                            where customer_id = any(:former::uuid[]) and changed_at < :before
                              and order_id not in (select order_id from invoice_task where not test)
                            limit :max for update of billing_address skip locked))
                        """)
                .param(
                        "former",
                        former(
                                jdbc.sql(
                                        "select distinct customer_id from billing_address join order_owner using (order_id)")))
                .param("before", utc(before))
                .param("max", max)
                .update();
    }

    private int eraseDocuments(JdbcClient jdbc, Instant now, int max) {
        var owners =
                jdbc.sql(
                                "select distinct customer_id from invoice join order_owner using (order_id) where erased_at is null and kept_until <= :now")
                        .param("now", utc(now));
        return jdbc.sql(
                        """
                        update invoice set erased_at = :now, content = null, pdf = null, missing_letters = ''
                        where id = any(array(
                            select id from invoice join order_owner using (order_id)
                            where erased_at is null and kept_until <= :now
                              and customer_id = any(:former::uuid[])
                            limit :max for update of invoice skip locked))
                        """)
                .param("former", former(owners))
                .param("now", utc(now))
                .param("max", max)
                .update();
    }

    private @Nullable String[] former(JdbcClient.StatementSpec customers) {
        var among =
                customers.query((row, _) -> new CustomerId(row.getObject(1, UUID.class))).list();
        return texts(buyers.findDeleted(among), CustomerId::value);
    }
}
