package com.winemall.product.stock.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.ints;
import static com.winemall.starter.database.jdbc.SqlArrays.longs;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.product.stock.core.Stock;
import com.winemall.product.stock.core.StockBatch;
import com.winemall.product.stock.core.StockMovement;
import java.util.List;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/// The statement that writes a batch's holds, counters and movements: all of them or none. The
/// stock must be locked before it starts. The subselect in `unnest` lets PostgreSQL reuse the
/// generic plan (ADR 6).
final class StockBatchStatement {

    private static final String SQL =
            """
            with validation as materialized (select {condition} as valid),
            holds as (
                insert into stock_hold (
                    order_id, product_id, customer_id, sale_id, command_id, quantity,
                    state, title, unit_price, backorder_seq, announced_position,
                    wait_until, reason, available, restocked, written_off, created_at, updated_at)
                select *, :now, :now
                from unnest(
                    :orders::uuid[], :products::uuid[], :customers::uuid[], :sales::uuid[],
                    :commands::text[], :quantities::integer[], :states::text[],
                    :titles::jsonb[], :prices::bigint[],
                    :places::bigint[], :positions::integer[], :waits::timestamptz[],
                    :reasons::text[], :availables::integer[],
                    :restockedUnits::integer[], :writtenOffs::integer[])
                where (select valid from validation)
                on conflict (order_id, product_id) do update
                set quantity = excluded.quantity, state = excluded.state,
                    sale_id = excluded.sale_id,
                    title = excluded.title,
                    unit_price = excluded.unit_price,
                    reason = excluded.reason,
                    available = excluded.available,
                    restocked = excluded.restocked,
                    written_off = excluded.written_off,
                    updated_at = excluded.updated_at),
            counters as (
                update stock
                set on_hand = stock.on_hand + changed.on_hand,
                    held = stock.held + changed.held,
                    waiting = changed.waiting,
                    open_units = changed.open_units,
                    for_sale = changed.for_sale,
                    backorder_seq = changed.backorder_seq,
                    version = changed.version
                from unnest((select :stocks::uuid[]), :onHandChanges::integer[], :heldChanges::integer[],
                            :waitings::integer[], :openUnits::integer[],
                            :forSales::boolean[],
                            :lastSequences::bigint[], :versions::bigint[])
                     as changed (product_id, on_hand, held, waiting, open_units, for_sale, backorder_seq,
                                 version)
                where stock.product_id = changed.product_id and (select valid from validation)),
            movements as (
                insert into stock_movement (product_id, kind, quantity, reference, reason, at)
                select *, :now
                from unnest(:movedProducts::uuid[], :kinds::text[], :movedUnits::integer[],
                            :references::text[], :movementReasons::text[])
                where (select valid from validation))
            select valid from validation
            """;

    private StockBatchStatement() {}

    /// Returns SQL that writes only if the condition holds, and selects whether it did.
    static String onlyIf(String condition) {
        return SQL.replace("{condition}", condition);
    }

    static MapSqlParameterSource parameters(StockBatch batch) {
        var parameters = new MapSqlParameterSource("now", utc(batch.now()));
        addHolds(parameters, batch.changedHolds().stream().map(HoldRow::of).toList());
        addCounters(parameters, batch.changedStocks());
        addMovements(parameters, batch.movements());
        return parameters;
    }

    private static void addHolds(MapSqlParameterSource parameters, List<HoldRow> rows) {
        parameters
                .addValue("orders", texts(rows, row -> row.hold().orderId()))
                .addValue("products", texts(rows, row -> row.hold().productId()))
                .addValue("customers", texts(rows, row -> row.hold().customerId()))
                .addValue("sales", texts(rows, row -> row.hold().saleId()))
                .addValue("commands", texts(rows, row -> row.hold().commandId()))
                .addValue("quantities", ints(rows, row -> row.hold().quantity()))
                .addValue("states", texts(rows, HoldRow::state))
                .addValue("titles", texts(rows, HoldRow::title))
                .addValue("prices", longs(rows, row -> row.hold().unitPrice()))
                .addValue("places", texts(rows, HoldRow::sequence))
                .addValue("positions", texts(rows, HoldRow::position))
                .addValue("waits", texts(rows, HoldRow::waitUntil))
                .addValue("reasons", texts(rows, HoldRow::reason))
                .addValue("availables", texts(rows, HoldRow::available))
                .addValue("restockedUnits", ints(rows, HoldRow::restocked))
                .addValue("writtenOffs", ints(rows, HoldRow::writtenOff));
    }

    private static void addCounters(MapSqlParameterSource parameters, List<Stock> stocks) {
        parameters
                .addValue("stocks", texts(stocks, Stock::productId))
                .addValue("onHandChanges", ints(stocks, Stock::onHandChange))
                .addValue("heldChanges", ints(stocks, Stock::heldChange))
                .addValue("waitings", ints(stocks, Stock::waiting))
                .addValue("openUnits", ints(stocks, Stock::openUnits))
                .addValue("forSales", texts(stocks, Stock::isForSale))
                .addValue("lastSequences", longs(stocks, Stock::lastSequence))
                .addValue("versions", longs(stocks, Stock::version));
    }

    private static void addMovements(
            MapSqlParameterSource parameters, List<StockMovement> movements) {
        parameters
                .addValue("movedProducts", texts(movements, StockMovement::productId))
                .addValue("kinds", texts(movements, StockMovement::kind))
                .addValue("movedUnits", ints(movements, StockMovement::quantity))
                .addValue("references", texts(movements, StockMovement::reference))
                .addValue("movementReasons", texts(movements, StockMovement::reason));
    }
}
