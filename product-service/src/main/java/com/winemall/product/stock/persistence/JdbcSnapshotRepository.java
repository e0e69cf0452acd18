package com.winemall.product.stock.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.longs;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.product.stock.StockRepository.Snapshot;
import com.winemall.product.stock.core.Hold;
import com.winemall.product.stock.core.Stock;
import com.winemall.product.stock.core.StockBatch;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.RowMapperResultSetExtractor;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcOperations;
import org.springframework.stereotype.Repository;

/// Optimistic concurrency control for stock commands (ADR 5). A row's `xmin` serves as its
/// revision, because PostgreSQL changes it with every update.
///
/// The subselects in `unnest` hide the arrays' lengths from the planner, so that PostgreSQL reuses
/// the generic plans (ADR 6). The lateral joins keep those plans on the primary keys.
@Repository
class JdbcSnapshotRepository {

    /// Covers all that a decision reads of a product, except for its free units. It is null while
    /// other orders or a sale wait for units.
    private static final String STOCK_REVISION =
            """
            case when s.waiting = 0 and s.missing = 0
                      and not exists (select from stock_earmark
                                      where product_id = s.product_id and units < requested)
                 then concat_ws('/', p.xmin, s.version, s.backorder_seq, s.for_sale) end
            """;

    private static final String READ_STOCKS =
            """
            select %s, %s as revision
            from stock s
            join product p on p.id = s.product_id
            where s.product_id = any(array(select unnest(:readProducts::uuid[])))
            order by s.product_id
            """
                    .formatted(StockRow.COLUMNS, STOCK_REVISION);

    private static final String HOLDS =
            """
            from unnest((select :readOrders::uuid[])) as lookup (id)
            cross join lateral (
                select xmin::text as revision, %s
                from stock_hold
                where order_id = lookup.id
                offset 0) as found
            order by order_id, product_id
            """
                    .formatted(HoldRow.COLUMNS);

    /// The driver sends both statements together.
    private static final String READ =
            "select revision, " + HoldRow.COLUMNS + HOLDS + ";" + READ_STOCKS;

    private static final String IS_STILL_VALID =
            """
            array(select revision %s) = :holdRevisions::text[]
            and array(select revision
                      from unnest((select :readProducts::uuid[]), :freeMins::bigint[], :freeMaxes::bigint[])
                           as tolerance (id, free_min, free_max)
                      cross join lateral (
                          select %s as revision
                          from stock s
                          join product p on p.id = s.product_id
                          where s.product_id = tolerance.id
                            and s.on_hand - s.held between free_min and free_max
                          offset 0) as found
                      order by tolerance.id) = :stockRevisions::text[]
            """
                    .formatted(HOLDS, STOCK_REVISION);

    /// The driver sends both statements together. They cannot be one, because the validation must
    /// see what was committed during the wait for the locks.
    private static final String LOCK_AND_STORE =
            "select from stock where product_id = any(:readProducts::uuid[]) order by product_id for update;"
                    + StockBatchStatement.onlyIf(IS_STILL_VALID);

    private final NamedParameterJdbcOperations jdbc;

    JdbcSnapshotRepository(NamedParameterJdbcOperations jdbc) {
        this.jdbc = jdbc;
    }

    Optional<Snapshot> read(Set<ProductId> products, Set<OrderId> orders, Instant now) {
        var scope =
                new MapSqlParameterSource()
                        .addValue("readProducts", texts(products, ProductId::value))
                        .addValue("readOrders", texts(orders, OrderId::value));
        return Objects.requireNonNull(
                jdbc.execute(READ, scope, statements -> snapshot(statements, orders, now)));
    }

    private Optional<Snapshot> snapshot(
            PreparedStatement statements, Set<OrderId> orders, Instant now) throws SQLException {
        statements.execute();
        var holds = versioned(statements, HoldRow::read);
        statements.getMoreResults();
        var stocks = versioned(statements, StockRow::read);
        if (stocks.stream().anyMatch(stock -> stock.revision() == null)) {
            return Optional.empty();
        }
        var batch = new StockBatch(now, values(stocks), List.of(), List.of(), values(holds));
        return Optional.of(new JdbcSnapshot(jdbc, batch, orders, stocks, holds));
    }

    private static <T> List<Versioned<T>> versioned(
            PreparedStatement statements, RowMapper<T> mapper) throws SQLException {
        RowMapper<Versioned<T>> withRevision =
                (row, number) ->
                        new Versioned<>(mapper.mapRow(row, number), row.getString("revision"));
        try (var rows = statements.getResultSet()) {
            return new RowMapperResultSetExtractor<>(withRevision).extractData(rows);
        }
    }

    private static <T> List<T> values(List<Versioned<T>> rows) {
        return rows.stream().map(Versioned::value).toList();
    }

    private record Versioned<T>(T value, @Nullable String revision) {}

    private record JdbcSnapshot(
            NamedParameterJdbcOperations jdbc,
            StockBatch batch,
            Set<OrderId> orders,
            List<Versioned<Stock>> stocks,
            List<Versioned<Hold>> holds)
            implements Snapshot {

        @Override
        public boolean hasHoldsOfSales() {
            return holds.stream().anyMatch(hold -> hold.value().saleId() != null);
        }

        @Override
        public boolean tryStore() {
            var parameters =
                    StockBatchStatement.parameters(batch)
                            .addValue("readOrders", texts(orders, OrderId::value))
                            .addValue("holdRevisions", texts(holds, Versioned::revision))
                            .addValue("readProducts", texts(stocks, it -> it.value().productId()))
                            .addValue("stockRevisions", texts(stocks, Versioned::revision))
                            .addValue(
                                    "freeMins",
                                    longs(stocks, it -> it.value().tolerance().freeMin()))
                            .addValue(
                                    "freeMaxes",
                                    longs(stocks, it -> it.value().tolerance().freeMax()));
            return Boolean.TRUE.equals(
                    jdbc.execute(LOCK_AND_STORE, parameters, JdbcSnapshot::secondResult));
        }

        private static boolean secondResult(PreparedStatement statements) throws SQLException {
            statements.execute();
            statements.getMoreResults();
            try (var result = statements.getResultSet()) {
                return result.next() && result.getBoolean("valid");
            }
        }
    }
}
