package com.winemall.product.stock.web;

import static com.winemall.starter.jdbc.Rows.utc;

import com.winemall.contracts.ProductId;
import com.winemall.product.stock.Movement;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads stock, holds and ledger for operators.
@Repository
class StockQueries {

    private final JdbcClient jdbc;

    StockQueries(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Optional<StockView> stock(ProductId id, Instant now) {
        return jdbc.sql(
                        """
                        select s.product_id, s.on_hand, holds.live + sales.allotted as held,
                               sales.allotted,
                               case
                                   when not s.for_sale then 0
                                   -- Units of expired holds are the queue's.
                                   when s.waiting > 0 then least(s.open_units, s.on_hand - s.held)
                                   else s.on_hand - holds.live - sales.allotted
                               end as available,
                               s.waiting, ledger.total as movements_total,
                               abs(s.on_hand - ledger.total)
                                   + abs(s.held - holds.live - holds.overdue - sales.rest) as drift
                        from stock s
                        cross join lateral (
                            select coalesce(sum(h.quantity) filter (where h.expires_at > :now), 0)
                                       as live,
                                   coalesce(sum(h.quantity) filter (where h.expires_at <= :now), 0)
                                       as overdue,
                                   coalesce(sum(h.quantity) filter (where h.expires_at <= :now
                                                                      and a.state = 'OPEN'), 0)
                                       as overdue_of_events
                            from stock_hold h
                            left join stock_allotment a
                              on a.sale_id = h.sale_id and a.state = 'OPEN'
                            where h.product_id = s.product_id and h.state = 'HELD') holds
                        cross join lateral (
                            -- The units of a sale's expired hold are the sale's again.
                            select coalesce(sum(rest), 0) as rest,
                                   coalesce(sum(rest), 0) + holds.overdue_of_events as allotted
                            from (select rest
                                  from stock_allotment
                                  where product_id = s.product_id and state = 'OPEN'
                                  union all
                                  select units
                                  from stock_earmark
                                  where product_id = s.product_id) kept) sales
                        cross join lateral (
                            select coalesce(sum(quantity), 0) as total
                            from stock_movement
                            where product_id = s.product_id) ledger
                        where s.product_id = :id
                        """)
                .param("id", id.value())
                .param("now", utc(now))
                .query(StockView.class)
                .optional();
    }

    PageOf<MovementView> movements(ProductId id, Paging paging, @Nullable Long after) {
        long total =
                jdbc.sql("select count(*) from stock_movement where product_id = :id")
                        .param("id", id.value())
                        .query(Long.class)
                        .single();
        var movements =
                jdbc.sql(
                                """
                                select id, kind, quantity, reference, reason, at
                                from stock_movement
                                where product_id = :id
                                  and (:after::bigint is null or id < :after::bigint)
                                order by id desc
                                offset :offset
                                limit :size
                                """)
                        .param("id", id.value())
                        .param("after", after)
                        .param("offset", paging.offset())
                        .param("size", paging.size())
                        .query(new SimplePropertyRowMapper<>(MovementView.class))
                        .list();
        return PageOf.of(movements, paging, total);
    }

    /// @param held by unexpired holds and the allotments of sales
    /// @param allotted units that planned and open sales have left to sell
    /// @param movementsTotal sum of the ledger, which on hand has to equal
    /// @param drift difference between the counters and the ledger and holds; anything but 0 is a
    ///   defect
    record StockView(
            ProductId productId,
            int onHand,
            int held,
            int allotted,
            int available,
            int waiting,
            long movementsTotal,
            long drift) {}

    /// @param reason of a correction
    record MovementView(
            long id,
            Movement.Kind kind,
            int quantity,
            String reference,
            @Nullable String reason,
            Instant at) {}
}
