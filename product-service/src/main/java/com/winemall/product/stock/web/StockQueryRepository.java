package com.winemall.product.stock.web;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.product.stock.core.StockMovement;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads stock, holds and ledger for operators.
@Repository
class StockQueryRepository {

    private final JdbcClient jdbc;

    StockQueryRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Optional<StockView> stock(ProductId id) {
        return jdbc.sql(
                        """
                        select s.product_id, s.on_hand, holds.units + sales.allotted as held,
                               sales.allotted,
                               case
                                   when not s.for_sale then 0
                                   when s.waiting > 0 then least(s.open_units, s.on_hand - s.held)
                                   else s.on_hand - holds.units - sales.allotted
                               end as available,
                               case
                                   when s.waiting > 0
                                   then s.on_hand - holds.units - sales.allotted
                                            - least(s.open_units, s.on_hand - s.held)
                                   else 0
                               end as kept_for_backorders,
                               head.order_id as first_backorder_id,
                               head.quantity as first_backorder_quantity,
                               s.waiting, s.missing, ledger.units as movements_total,
                               abs(s.on_hand - ledger.units)
                                   + abs(s.held - holds.units - sales.allotted) as drift
                        from stock s
                        cross join lateral (
                            select coalesce(sum(quantity), 0) as units
                            from stock_hold
                            where product_id = s.product_id and state = 'HELD') holds
                        cross join lateral (
                            select coalesce(sum(remaining), 0) as allotted
                            from (select remaining
                                  from stock_allotment
                                  where product_id = s.product_id and state = 'OPEN'
                                  union all
                                  select units
                                  from stock_earmark
                                  where product_id = s.product_id) kept) sales
                        left join lateral (
                            select order_id, quantity
                            from stock_hold
                            where product_id = s.product_id and state = 'BACKORDERED'
                            order by backorder_seq
                            limit 1) head on true
                        join stock_ledger_total ledger on ledger.product_id = s.product_id
                        where s.product_id = :id
                        """)
                .param("id", id.value())
                .query(RecordMapper.of(StockView.class))
                .optional();
    }

    PageOf<MovementView> movements(ProductId id, Paging paging, @Nullable Long after) {
        long total =
                jdbc.sql(
                                "select coalesce(max(movements), 0) from stock_ledger_total where product_id = :id")
                        .param("id", id.value())
                        .query(Long.class)
                        .single();
        var movements =
                jdbc.sql(
                                """
                                select id, kind, quantity, reference, reason, recorded_by, at
                                from stock_movement
                                where product_id = :id
                                  and id < :after
                                order by id desc
                                offset :offset
                                limit :size
                                """)
                        .param("id", id.value())
                        .param("after", after == null ? Long.MAX_VALUE : after)
                        .param("offset", paging.offset())
                        .param("size", paging.size())
                        .query(RecordMapper.of(MovementView.class))
                        .list();
        return PageOf.of(movements, paging, total);
    }

    List<StockShortage> shortages() {
        return jdbc
                .sql(
                        """
                        select s.product_id, p.title, s.missing
                        from stock s
                        join product p on p.id = s.product_id
                        where s.missing > 0
                        order by s.product_id
                        """)
                .query(RecordMapper.of(ShortWine.class))
                .list()
                .stream()
                .map(it ->
                        new StockShortage(it.productId, it.title.en(), it.missing, paidOrders(it)))
                .toList();
    }

    private List<ShortOrder> paidOrders(ShortWine shortage) {
        return jdbc.sql(
                        """
                        select order_id, units as quantity,
                               least(units, greatest(0, :missing + units - sum(units) over newest)) as missing
                        from (select order_id, quantity - restocked - written_off as units
                              from stock_hold
                              where product_id = :id and state = 'COMMITTED' and not sent) paid
                        where units > 0
                        window newest as (order by order_id desc)
                        order by order_id desc
                        limit 1000
                        """)
                .param("id", shortage.productId().value())
                .param("missing", shortage.missing())
                .query(RecordMapper.of(ShortOrder.class))
                .list();
    }

    private record ShortWine(ProductId productId, LocalizedText title, int missing) {}

    /// A product with too little stock for its paid orders.
    ///
    /// @param productId the product ID
    /// @param name the product name
    /// @param missing the number of missing units
    /// @param orders the product's paid orders that are still in the shop, newest first
    record StockShortage(ProductId productId, String name, int missing, List<ShortOrder> orders) {}

    /// A paid order for a product with a shortage.
    ///
    /// @param orderId the order ID
    /// @param quantity the number of units in the order
    /// @param missing the number of missing units; the order is on hold unless this is 0
    record ShortOrder(OrderId orderId, int quantity, int missing) {}

    /// A product's inventory levels.
    ///
    /// @param productId the product ID
    /// @param onHand the number of unsold units, including reserved ones
    /// @param held the number of units reserved by holds and sales
    /// @param allotted the number of units that scheduled and open sales have left to sell
    /// @param available the number of units that can be ordered now
    /// @param waiting the number of backorders
    /// @param keptForBackorders the number of units that are neither reserved nor for sale, because
    ///   they wait until the first backorder can be filled
    /// @param firstBackorderId the ID of the order that is first in the backorder queue
    /// @param firstBackorderQuantity the number of units that the first backorder needs
    /// @param missing the number of units missing from paid orders because they were sold at the
    ///   point of sale
    /// @param movementsTotal the sum of the stock ledger, which must equal `onHand`
    /// @param drift the difference in units between the counters and the ledger and holds; any
    ///   value but 0 indicates a bug
    record StockView(
            ProductId productId,
            int onHand,
            int held,
            int allotted,
            int available,
            int waiting,
            int keptForBackorders,
            @Nullable OrderId firstBackorderId,
            @Nullable Integer firstBackorderQuantity,
            int missing,
            long movementsTotal,
            long drift) {}

    /// A stock ledger entry.
    ///
    /// @param id the movement ID
    /// @param kind the movement type. `POS` is a POS sale; `SHORT` is stock taken from paid orders
    ///   for a POS sale, or returned to them if negative
    /// @param quantity the change in units on hand
    /// @param reference the reference of the cause, such as an order or receipt
    /// @param reason the reason for a correction
    /// @param recordedBy the staff member or API key that recorded the movement
    /// @param at when the movement was recorded
    record MovementView(
            long id,
            StockMovement.Kind kind,
            int quantity,
            String reference,
            @Nullable String reason,
            @Nullable String recordedBy,
            Instant at) {}
}
