package com.winemall.order.sales.release;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.web.Paging;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `sale_entry`, and the customers who hold units of a release.
@Repository
public class EntryHistoryRepository implements RetentionPolicyProvider {

    private static final Duration RETENTION_AFTER_END = Duration.ofDays(30);

    /// A granted order has no admission of its own, and takes the number of its customer's first
    /// one.
    private static final String HOLDERS =
            """
            with holder as (
                select admission.number, admission.person as customer_id,
                       admission.reference as order_id, admission.quantity,
                       sale_order.status as order_status,
                       admission.admitted_at as since, sale_order.payment_due_at
                from admission
                join pool_item using (pool_id, item)
                join sale_order on sale_order.id = admission.reference and sale_id = :sale
                where item_id = :sale and admission.state = 'ADMITTED'
                union all
                select (select coalesce(min(number), 0)
                        from admission join pool_item using (pool_id, item)
                        where item_id = :sale and number is not null and person = customer_id),
                       customer_id, order_id, granted_order.quantity, status, placed_at,
                       payment_due_at
                from allocation_request
                join granted_order on granted_order.id = order_id
                where sale_id = :sale and is_unpaid)
            """;

    private final JdbcClient jdbc;
    private final IdGenerator ids;
    private final Clock clock;

    EntryHistoryRepository(JdbcClient jdbc, IdGenerator ids, Clock clock) {
        this.jdbc = jdbc;
        this.ids = ids;
        this.clock = clock;
    }

    /// Stores the first result of each kind that a customer got. Later and redelivered results of
    /// the same kind are ignored, and so are those of a release whose entries have been deleted.
    void add(List<EntryResult> results) {
        jdbc.sql(
                        """
                        insert into sale_entry (
                            id, sale_id, customer_id, outcome, order_id, number, decided_at)
                        select id, sale_id, customer_id, outcome, order_id, number, decided_at
                        from unnest(
                                 :ids::uuid[], :sales::uuid[], :customers::uuid[],
                                 :outcomes::text[], :orders::uuid[], :numbers::bigint[],
                                 :times::timestamptz[])
                             as result (id, sale_id, customer_id, outcome, order_id, number,
                                        decided_at)
                        where not exists (select from sale
                                          where sale.id = sale_id and sale.ends_at < :before)
                        on conflict on constraint sale_entry_once do nothing
                        """)
                .param("ids", texts(results, _ -> ids.next()))
                .param("sales", texts(results, EntryResult::saleId))
                .param("customers", texts(results, EntryResult::customerId))
                .param("outcomes", texts(results, EntryResult::outcome))
                .param("orders", texts(results, EntryResult::orderId))
                .param("numbers", texts(results, EntryResult::number))
                .param("times", texts(results, EntryResult::decidedAt))
                .param("before", utc(clock.instant().minus(RETENTION_AFTER_END)))
                .update();
    }

    /// Lists the results of a release's entries, the newest first.
    ///
    /// @param outcome the outcome filter, or null for all outcomes
    public List<PastEntry> page(SaleId sale, @Nullable EntryOutcome outcome, Paging paging) {
        return jdbc.sql(
                        """
                        select id, customer_id, outcome, order_id, number, decided_at as at
                        from sale_entry
                        where sale_id = :sale
                          and (:outcome::text is null or outcome = :outcome)
                          and (:after::uuid is null or id < :after::uuid)
                        order by id desc
                        offset :offset
                        limit :size
                        """)
                .param("sale", sale.value())
                .param("outcome", outcome == null ? null : outcome.name())
                .param("after", paging.after())
                .param("offset", paging.offset())
                .param("size", paging.size())
                .query(RecordMapper.of(PastEntry.class))
                .list();
    }

    public long count(SaleId sale, @Nullable EntryOutcome outcome) {
        return jdbc.sql(
                        """
                        select count(*)
                        from sale_entry
                        where sale_id = :sale
                          and (:outcome::text is null or outcome = :outcome)
                        """)
                .param("sale", sale.value())
                .param("outcome", outcome == null ? null : outcome.name())
                .query(Long.class)
                .single();
    }

    /// Customers whose bottles of one item are set aside and not paid for, in the order of their
    /// numbers. That includes the bottles of granted requests.
    ///
    /// @param paging the page request, whose cursor is a holder's order ID
    public List<Holder> holders(SaleId sale, Paging paging) {
        return jdbc.sql(
                        HOLDERS
                                + """
                                select number, customer_id, order_id, quantity, order_status, since, payment_due_at
                                from holder
                                where :after::uuid is null
                                   or (number, order_id) > (
                                       coalesce((select min(number) from admission where reference = :after::uuid),
                                                (select number from holder where order_id = :after::uuid)),
                                       :after::uuid)
                                order by number, order_id
                                offset :offset
                                limit :size
                                """)
                .param("sale", sale.value())
                .param("after", paging.after())
                .param("offset", paging.offset())
                .param("size", paging.size())
                .query(RecordMapper.of(Holder.class))
                .list();
    }

    public long countHolders(SaleId sale) {
        return jdbc.sql(HOLDERS + "select count(*) from holder")
                .param("sale", sale.value())
                .query(Long.class)
                .single();
    }

    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable(
                        "sale_entry",
                        "sale_id = any(array(select id from sale where ends_at < :before))",
                        RETENTION_AFTER_END));
    }

    /// A recorded entry attempt in a release.
    ///
    /// @param id the entry ID
    /// @param customerId the customer ID
    /// @param outcome the entry outcome. Newer versions may add values
    /// @param orderId the resulting order's ID, if any
    /// @param number the admission sequence number, starting at 1
    /// @param at the time of the attempt
    public record PastEntry(
            UUID id,
            CustomerId customerId,
            String outcome,
            @Nullable OrderId orderId,
            @Nullable Long number,
            Instant at) {}

    /// A customer with reserved, unpaid units in a release.
    ///
    /// @param number the admission sequence number, starting at 1. A granted allocation request has
    ///   that of the customer's first order
    /// @param customerId the customer ID
    /// @param orderId the order ID
    /// @param quantity the number of units reserved
    /// @param orderStatus the current order status
    /// @param since when the customer was admitted
    /// @param paymentDueAt the payment deadline; absent while the order is pending
    public record Holder(
            long number,
            CustomerId customerId,
            OrderId orderId,
            int quantity,
            String orderStatus,
            Instant since,
            @Nullable Instant paymentDueAt) {}
}
