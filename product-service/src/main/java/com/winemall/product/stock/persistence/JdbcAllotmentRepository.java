package com.winemall.product.stock.persistence;

import static com.winemall.starter.database.jdbc.SqlArrays.ints;
import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.instant;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.product.stock.Allotment;
import com.winemall.product.stock.Allotment.Promise;
import com.winemall.product.stock.Allotment.State;
import com.winemall.product.stock.Allotment.Units;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `stock_allotment`.
@Repository
class JdbcAllotmentRepository {

    private static final String COLUMNS =
            "sale_id, command_id, state, product_id, quantity, price, remaining, available, returned, written_off, written_off_elsewhere, taken, restored, promised, promised_at";

    private final JdbcClient jdbc;

    JdbcAllotmentRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// The caller must have locked the stock.
    List<Allotment> of(Set<SaleId> sales) {
        if (sales.isEmpty()) {
            return List.of();
        }
        return jdbc.sql(
                        "select "
                                + COLUMNS
                                + " from stock_allotment where sale_id = any(:sales::uuid[])")
                .param("sales", texts(sales, SaleId::value))
                .query(JdbcAllotmentRepository::allotment)
                .list();
    }

    Set<SaleId> openSales(ProductId productId) {
        return jdbc.sql(
                        "select sale_id from stock_allotment where product_id = ? and state = 'OPEN'")
                .param(productId.value())
                .query((row, _) -> new SaleId(row.getObject("sale_id", UUID.class)))
                .set();
    }

    void store(Collection<Allotment> allotments, Instant now) {
        if (allotments.isEmpty()) {
            return;
        }
        List<AllotmentRow> rows = allotments.stream().map(AllotmentRow::of).toList();
        jdbc.sql(
                        """
                        insert into stock_allotment (
                            sale_id, command_id, state, product_id, quantity, price, remaining,
                            available, returned, written_off, written_off_elsewhere, taken, restored,
                            promised, promised_at, created_at, updated_at)
                        select *, :now, :now
                        from unnest(
                            :sales::uuid[], :commands::text[], :states::text[],
                            :products::uuid[], :quantities::integer[], :prices::bigint[],
                            :remainingUnits::integer[], :availables::integer[],
                            :returnedUnits::integer[], :writtenOffs::integer[], :elsewheres::integer[],
                            :takens::integer[], :restoreds::integer[],
                            :promiseds::integer[], :promiseTimes::timestamptz[])
                        on conflict (sale_id, command_id) do update
                        set state = excluded.state,
                            quantity = excluded.quantity,
                            remaining = excluded.remaining,
                            returned = excluded.returned,
                            written_off = excluded.written_off,
                            written_off_elsewhere = excluded.written_off_elsewhere,
                            taken = excluded.taken,
                            restored = excluded.restored,
                            promised = excluded.promised,
                            promised_at = excluded.promised_at,
                            updated_at = excluded.updated_at
                        """)
                .param("now", utc(now))
                .param("sales", texts(rows, row -> row.allotment().saleId()))
                .param("commands", texts(rows, row -> row.allotment().commandId()))
                .param("states", texts(rows, AllotmentRow::state))
                .param("products", texts(rows, AllotmentRow::productId))
                .param("quantities", texts(rows, AllotmentRow::quantity))
                .param("prices", texts(rows, AllotmentRow::price))
                .param("remainingUnits", texts(rows, AllotmentRow::remaining))
                .param("availables", texts(rows, AllotmentRow::available))
                .param("returnedUnits", ints(rows, AllotmentRow::returned))
                .param("writtenOffs", ints(rows, AllotmentRow::writtenOff))
                .param("elsewheres", ints(rows, AllotmentRow::writtenOffElsewhere))
                .param("takens", ints(rows, AllotmentRow::taken))
                .param("restoreds", ints(rows, AllotmentRow::restored))
                .param("promiseds", ints(rows, row -> row.promised().units()))
                .param("promiseTimes", texts(rows, row -> row.promised().at()))
                .update();
    }

    private static Allotment allotment(ResultSet row, int number) throws SQLException {
        return new Allotment(
                new SaleId(row.getObject("sale_id", UUID.class)),
                new CommandId(row.getString("command_id")),
                state(row));
    }

    private static State state(ResultSet row) throws SQLException {
        var state = row.getString("state");
        return switch (state) {
            case "OPEN" -> new State.Open(units(row), row.getInt("remaining"));
            case "RETURNED" -> new State.Returned(units(row), row.getInt("remaining"));
            case "REJECTED" -> new State.Rejected(row.getInt("quantity"), row.getInt("available"));
            case "FORGONE" -> new State.Forgone();
            default -> throw new IllegalStateException("unknown allotment state " + state);
        };
    }

    private static Units units(ResultSet row) throws SQLException {
        return new Units(
                new ProductId(row.getObject("product_id", UUID.class)),
                row.getInt("quantity"),
                row.getLong("price"),
                row.getInt("returned"),
                row.getInt("written_off"),
                row.getInt("written_off_elsewhere"),
                row.getInt("taken"),
                row.getInt("restored"),
                new Promise(row.getInt("promised"), instant(row, "promised_at")));
    }

    /// One column for each value that any state has.
    private record AllotmentRow(
            Allotment allotment,
            String state,
            @Nullable ProductId productId,
            @Nullable Integer quantity,
            @Nullable Long price,
            @Nullable Integer remaining,
            @Nullable Integer available,
            int returned,
            int writtenOff,
            int writtenOffElsewhere,
            int taken,
            int restored,
            Promise promised) {

        static AllotmentRow of(Allotment allotment) {
            return switch (allotment.state()) {
                case State.Open(var units, var remaining) ->
                        ofUnits(allotment, "OPEN", units, remaining);
                case State.Returned(var units, var remaining) ->
                        ofUnits(allotment, "RETURNED", units, remaining);
                case State.Rejected(var requested, var available) ->
                        new AllotmentRow(
                                allotment,
                                "REJECTED",
                                null,
                                requested,
                                null,
                                null,
                                available,
                                0,
                                0,
                                0,
                                0,
                                0,
                                Promise.NONE);
                case State.Forgone _ ->
                        new AllotmentRow(
                                allotment,
                                "FORGONE",
                                null,
                                null,
                                null,
                                null,
                                null,
                                0,
                                0,
                                0,
                                0,
                                0,
                                Promise.NONE);
            };
        }

        private static AllotmentRow ofUnits(
                Allotment allotment, String state, Units units, int remaining) {
            return new AllotmentRow(
                    allotment,
                    state,
                    units.productId(),
                    units.quantity(),
                    units.price(),
                    remaining,
                    null,
                    units.returned(),
                    units.writtenOff(),
                    units.writtenOffElsewhere(),
                    units.taken(),
                    units.restored(),
                    units.promised());
        }
    }
}
