package com.winemall.product.replenishment;

import static com.winemall.starter.database.jdbc.SqlArrays.ints;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReplenishmentId;
import com.winemall.product.TitleColumns;
import com.winemall.product.replenishment.DeliveryController.DeliveryNotice;
import com.winemall.product.replenishment.Replenishment.Status;
import com.winemall.product.stock.ReceiveStockHandler.Outcome;
import com.winemall.product.stock.core.ReorderNeed;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Requests to the supplier, and its deliveries. A transaction that changes both a request and its
/// product's stock locks the stock first.
@Repository
class ReplenishmentRepository {

    private static final String FILTER =
            """
            where (:status::text is null or status = :status)
              and (:product::uuid is null or product_id = :product)
            """;

    private static final String COLUMNS =
            "id, product_id, quantity, status, attempts, last_error, created_at, updated_at";

    private final JdbcClient jdbc;
    private final IdGenerator ids;

    ReplenishmentRepository(JdbcClient jdbc, IdGenerator ids) {
        this.jdbc = jdbc;
        this.ids = ids;
    }

    /// Opens requests and leases them to the caller. A product is skipped if it has a request in
    /// progress or one that failed recently.
    ///
    /// @param failedSince a failure after this counts as recent
    /// @return those that were opened
    List<Replenishment> open(
            List<ReorderNeed> needs, Instant failedSince, Instant leaseEnd, Instant now) {
        return jdbc.sql(
                        """
                        insert into replenishment (
                            id, product_id, quantity, status, next_attempt_at, created_at, updated_at)
                        select wanted.id, wanted.product_id, wanted.quantity, 'OPEN', :leaseEnd, :now,
                               :now
                        from unnest(:ids::uuid[], :products::uuid[], :quantities::integer[])
                             as wanted (id, product_id, quantity)
                        where not exists (select 1
                                          from replenishment failed
                                          where failed.product_id = wanted.product_id
                                            and failed.status = 'FAILED'
                                            and failed.updated_at > :failedSince)
                        on conflict (product_id) where status in ('OPEN', 'ORDERED') do nothing
                        returning %s
                        """
                                .formatted(COLUMNS))
                .param("ids", texts(needs, _ -> ids.next()))
                .param("products", texts(needs, ReorderNeed::productId))
                .param("quantities", ints(needs, ReorderNeed::quantity))
                .param("leaseEnd", utc(leaseEnd))
                .param("failedSince", utc(failedSince))
                .param("now", utc(now))
                .query(RecordMapper.of(Replenishment.class))
                .list();
    }

    /// Leases open requests whose next attempt is due.
    List<Replenishment> lease(Instant now, Instant until, int max) {
        return jdbc.sql(
                        """
                        update replenishment
                        set next_attempt_at = :until
                        where id = any(array(select id
                                             from replenishment
                                             where status = 'OPEN' and next_attempt_at <= :now
                                             order by next_attempt_at
                                             limit :max
                                             for update skip locked))
                        returning %s
                        """
                                .formatted(COLUMNS))
                .param("now", utc(now))
                .param("until", utc(until))
                .param("max", max)
                .query(RecordMapper.of(Replenishment.class))
                .list();
    }

    /// The supplier has accepted the order. This method and the next three have no effect unless
    /// the request is OPEN.
    void ordered(ReplenishmentId id, Instant now) {
        jdbc.sql(
                        """
                        update replenishment
                        set status = 'ORDERED', attempts = attempts + 1, updated_at = :now
                        where id = :id and status = 'OPEN'
                        """)
                .param("id", id.value())
                .param("now", utc(now))
                .update();
    }

    void retry(ReplenishmentId id, String error, Instant nextAttemptAt, Instant now) {
        jdbc.sql(
                        """
                        update replenishment
                        set attempts = attempts + 1, last_error = :error,
                            next_attempt_at = :nextAttemptAt, updated_at = :now
                        where id = :id and status = 'OPEN'
                        """)
                .param("id", id.value())
                .param("error", error)
                .param("nextAttemptAt", utc(nextAttemptAt))
                .param("now", utc(now))
                .update();
    }

    /// Postpones the next attempt without counting one.
    void postpone(ReplenishmentId id, Instant nextAttemptAt) {
        jdbc.sql(
                        """
                        update replenishment
                        set next_attempt_at = :nextAttemptAt
                        where id = :id and status = 'OPEN'
                        """)
                .param("id", id.value())
                .param("nextAttemptAt", utc(nextAttemptAt))
                .update();
    }

    /// @return the details for the email to the stock manager; empty if the request was not OPEN
    Optional<Failure> fail(ReplenishmentId id, String error, Instant now) {
        return jdbc.sql(
                        """
                        update replenishment it
                        set status = 'FAILED', attempts = attempts + 1, last_error = :error,
                            updated_at = :now
                        from product p
                        where it.id = :id and it.status = 'OPEN' and p.id = it.product_id
                        returning p.title, it.attempts, p.stock_manager_email
                        """)
                .param("id", id.value())
                .param("error", error)
                .param("now", utc(now))
                .query(RecordMapper.of(Failure.class))
                .optional();
    }

    /// Opens a failed request again, unless another one for its product is in progress.
    ///
    /// @throws IllegalStateException if there is no such request
    void reopen(ReplenishmentId id, ProductId productId, Instant now) {
        lockStock(productId);
        boolean exists =
                jdbc.sql("select exists (select from replenishment where id = :id)")
                        .param("id", id.value())
                        .query(Boolean.class)
                        .single();
        if (!exists) {
            throw new IllegalStateException("no replenishment request " + id);
        }
        jdbc.sql(
                        """
                        update replenishment it
                        set status = 'OPEN', attempts = 0, next_attempt_at = :now, updated_at = :now
                        where it.id = :id
                          and it.status = 'FAILED'
                          and not exists (select 1
                                          from replenishment other
                                          where other.product_id = it.product_id
                                            and other.status in ('OPEN', 'ORDERED'))
                        """)
                .param("id", id.value())
                .param("now", utc(now))
                .update();
    }

    /// Counts a delivery towards the request that is waiting for its product. Each delivery id is
    /// counted only once.
    ///
    /// @param failedSince a request that failed after this may have reached the supplier all the
    ///   same
    Outcome count(DeliveryNotice delivery, Instant failedSince, Instant now) {
        if (!lockStock(delivery.productId())) {
            return Outcome.UNKNOWN_PRODUCT;
        }
        boolean isNew =
                jdbc.sql(
                                        """
                                        insert into supplier_delivery (
                                            id, product_id, quantity, replenishment_id, at)
                                        values (
                                            :id, :product, :quantity,
                                            (select id
                                             from replenishment
                                             where product_id = :product
                                               and (status in ('OPEN', 'ORDERED')
                                                    or status = 'FAILED'
                                                       and updated_at > :failedSince)
                                             order by (status = 'FAILED'), id desc
                                             limit 1),
                                            :now)
                                        on conflict (id) do nothing
                                        """)
                                .param("id", delivery.deliveryId())
                                .param("product", delivery.productId().value())
                                .param("quantity", delivery.quantity())
                                .param("failedSince", utc(failedSince))
                                .param("now", utc(now))
                                .update()
                        > 0;
        if (isNew) {
            countForRequest(delivery, now);
        }
        return isNew ? Outcome.RECEIVED : Outcome.DUPLICATE;
    }

    /// The newest first.
    PageOf<Replenishment> page(
            @Nullable Status status, @Nullable ProductId productId, Paging paging) {
        var content =
                filtered(
                                "select "
                                        + COLUMNS
                                        + " from replenishment "
                                        + FILTER
                                        + "and (:after::uuid is null or id < :after::uuid) "
                                        + "order by id desc offset :offset limit :size",
                                status,
                                productId)
                        .param("after", paging.after())
                        .param("offset", paging.offset())
                        .param("size", paging.size())
                        .query(RecordMapper.of(Replenishment.class))
                        .list();
        long total =
                filtered("select count(*) from replenishment " + FILTER, status, productId)
                        .query(Long.class)
                        .single();
        return PageOf.of(content, paging, total);
    }

    private JdbcClient.StatementSpec filtered(
            String sql, @Nullable Status status, @Nullable ProductId productId) {
        return jdbc.sql(sql)
                .param("status", status == null ? null : status.name())
                .param("product", productId == null ? null : productId.value());
    }

    /// Keeps other transactions from opening a request for the product.
    ///
    /// @return false if there is no such product
    private boolean lockStock(ProductId productId) {
        return jdbc.sql("select 1 from stock where product_id = :product for update")
                .param("product", productId.value())
                .query(Integer.class)
                .optional()
                .isPresent();
    }

    /// A delivery means that the supplier has accepted the order, whatever its response was. A
    /// failed request stays failed until all of it is delivered.
    private void countForRequest(DeliveryNotice delivery, Instant now) {
        jdbc.sql(
                        """
                        update replenishment it
                        set delivered = it.delivered + d.quantity,
                            status = case
                                         when it.delivered + d.quantity >= it.quantity
                                         then 'FULFILLED'
                                         when it.status = 'FAILED' then 'FAILED'
                                         else 'ORDERED'
                                     end,
                            updated_at = :now
                        from supplier_delivery d
                        where d.id = :delivery and it.id = d.replenishment_id
                        """)
                .param("delivery", delivery.deliveryId())
                .param("now", utc(now))
                .update();
    }

    /// @param title the product title
    record Failure(LocalizedText title, int attempts, @Nullable String stockManagerEmail) {

        Failure {
            title = TitleColumns.withKorean(title);
        }
    }
}
