package com.winemall.product.stock.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.product.stock.StockRepository;
import com.winemall.product.stock.core.Hold;
import com.winemall.product.stock.core.Stock;
import com.winemall.product.stock.core.StockBatch;
import com.winemall.product.stock.core.StockMovement;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The tables `stock` and `stock_movement`. The number of statements does not depend on the number
/// of orders.
@Repository
class JdbcStockRepository implements StockRepository {

    private static final String STORE = StockBatchStatement.onlyIf("true");

    private static final String IS_NAMED =
            """
            (product_id, kind, reference) in (
                select * from unnest(:products::uuid[], :kinds::text[], :references::text[]))
            """;

    private final JdbcClient jdbc;
    private final JdbcSnapshotRepository snapshots;
    private final JdbcHoldRepository holds;
    private final JdbcAllotmentRepository allotments;
    private final JdbcEarmarkRepository earmarks;

    JdbcStockRepository(
            JdbcClient jdbc,
            JdbcSnapshotRepository snapshots,
            JdbcHoldRepository holds,
            JdbcAllotmentRepository allotments,
            JdbcEarmarkRepository earmarks) {
        this.jdbc = jdbc;
        this.snapshots = snapshots;
        this.holds = holds;
        this.allotments = allotments;
        this.earmarks = earmarks;
    }

    @Override
    public StockBatch load(
            Set<ProductId> products,
            Set<OrderId> orders,
            Set<SaleId> sales,
            boolean withAllClaims,
            Instant now) {
        List<Stock> stocks = lockStocks(products, sales);

        List<Hold> claims = new ArrayList<>(holds.of(orders));
        Set<SaleId> affectedSales = new HashSet<>(sales);
        if (withAllClaims) {
            claims.addAll(holds.unpaid(stocks));
            affectedSales.addAll(allotments.openSales(stocks));
        }
        var batch = batch(stocks, claims, affectedSales, now);
        var possiblyShort =
                stocks.stream().filter(stock -> withAllClaims || stock.missing() > 0).toList();
        if (!possiblyShort.isEmpty()) {
            batch.loadUnsent(holds.unsent(possiblyShort));
        }
        return batch;
    }

    private StockBatch batch(
            List<Stock> stocks, List<Hold> orderHolds, Set<SaleId> sales, Instant now) {
        var backordered = stocks.stream().filter(stock -> stock.waiting() > 0).toList();
        if (!backordered.isEmpty()) {
            var heads = holds.firstBackorders(backordered);
            backordered.forEach(stock ->
                    stock.loadBackorders(heads.getOrDefault(stock.productId(), List.of())));
        }

        Set<SaleId> affectedSales = new HashSet<>(sales);
        orderHolds.stream()
                .flatMap(hold -> Stream.ofNullable(hold.saleId()))
                .forEach(affectedSales::add);
        return new StockBatch(
                now, stocks, allotments.of(affectedSales), earmarks.of(stocks), orderHolds);
    }

    private List<Stock> lockStocks(Set<ProductId> products, Set<SaleId> sales) {
        return jdbc.sql(
                        """
                        select %s
                        from stock s
                        join product p on p.id = s.product_id
                        where s.product_id = any(array(
                            select unnest(:products::uuid[])
                            union
                            select product_id
                            from stock_allotment
                            where sale_id = any(:sales::uuid[])
                                  union
                                  select product_id
                                  from stock_earmark
                                  where sale_id = any(:sales::uuid[])))
                        order by s.product_id
                        for update of s
                        """
                                .formatted(StockRow.COLUMNS))
                .param("products", texts(products, ProductId::value))
                .param("sales", texts(sales, SaleId::value))
                .query(StockRow::read)
                .list();
    }

    @Override
    public Optional<Snapshot> snapshot(Set<ProductId> products, Set<OrderId> orders, Instant now) {
        return snapshots.read(products, orders, now);
    }

    @Override
    public void store(StockBatch batch) {
        jdbc.sql(STORE).paramSource(StockBatchStatement.parameters(batch)).query().singleValue();
        batch.changedStocks().stream().filter(Stock::isDeficitChanged).forEach(this::storeDeficit);
        allotments.store(batch.changedAllotments(), batch.now());
        earmarks.store(batch.changedEarmarks());
        batch.endedEarmarks().forEach(earmarks::delete);
    }

    private void storeDeficit(Stock stock) {
        jdbc.sql(
                        """
                        update stock
                        set missing = :missing, short_orders = :orders::uuid[], shortage_version = :version
                        where product_id = :product
                        """)
                .param("missing", stock.missing())
                .param("orders", texts(stock.deficit().orders(), OrderId::value))
                .param("version", stock.deficit().version())
                .param("product", stock.productId().value())
                .update();
    }

    @Override
    public Set<ProductId> inLedger(List<StockMovement> movements) {
        return about(movements, "select product_id from stock_movement where " + IS_NAMED)
                .query(RecordMapper.column(ProductId.class))
                .set();
    }

    @Override
    public void recordAuthor(List<StockMovement> movements, String name) {
        about(movements, "update stock_movement set recorded_by = :name where " + IS_NAMED)
                .param("name", name)
                .update();
    }

    private JdbcClient.StatementSpec about(List<StockMovement> movements, String sql) {
        return jdbc.sql(sql)
                .param("products", texts(movements, StockMovement::productId))
                .param("kinds", texts(movements, StockMovement::kind))
                .param("references", texts(movements, StockMovement::reference));
    }

    @Override
    public List<ProductId> toSweep(Instant now, int max) {
        return jdbc.sql(
                        """
                        select s.product_id as value
                        from stock s
                        where (s.missing > 0
                               and exists (select 1
                                           from stock_hold h
                                           where h.order_id = any(s.short_orders) and h.sent))
                           or (s.waiting > 0
                               and (s.on_hand - s.held >= (select h.quantity
                                                           from stock_hold h
                                                           where h.product_id = s.product_id
                                                             and h.state = 'BACKORDERED'
                                                           order by h.backorder_seq
                                                           limit 1)
                                    or exists (select 1
                                               from stock_hold h
                                               where h.product_id = s.product_id
                                                 and h.state = 'BACKORDERED'
                                                 and h.wait_until <= :now)))
                        -- Random, so that backorder queues that cannot be served yet do not block the others.
                        order by random()
                        limit :max
                        """)
                .param("now", utc(now))
                .param("max", max)
                .query(RecordMapper.of(ProductId.class))
                .list();
    }

    @Override
    public Holds holds() {
        return jdbc.sql(
                        """
                        select held, waiting, waiting_since
                        from (select count(*) as held from stock_hold where state = 'HELD') as held,
                             (select count(*) as waiting, min(created_at) as waiting_since
                              from stock_hold
                              where state = 'BACKORDERED') as waiting
                        """)
                .query(Holds.class)
                .single();
    }

    @Override
    public List<Hold> unpaidBefore(Instant time) {
        return holds.unpaidBefore(time);
    }

    @Override
    public List<Hold> updatePositions(int max) {
        return jdbc.sql(
                        """
                        update stock_hold h
                        set announced_position = moved.position
                        from (select order_id as moved_order, product_id as moved_product, position
                              from (select order_id, product_id, announced_position,
                                           row_number() over (partition by product_id
                                                              order by backorder_seq) as position
                                    from stock_hold
                                    where state = 'BACKORDERED') line
                              where position <> announced_position
                              limit :max) moved
                        where h.order_id = moved_order
                          and h.product_id = moved_product
                          and h.state = 'BACKORDERED'
                        returning %s
                        """
                                .formatted(HoldRow.COLUMNS))
                .param("max", max)
                .query(HoldRow::read)
                .list();
    }

    @Override
    public long nextVersion(ProductId productId) {
        return jdbc.sql(
                        """
                        update stock
                        set version = version + 1
                        where product_id = :product
                        returning version
                        """)
                .param("product", productId.value())
                .query(Long.class)
                .single();
    }
}
