package com.winemall.product.stock.persistence;

import static com.winemall.starter.database.jdbc.SqlTimes.instant;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.product.TitleColumns;
import com.winemall.product.stock.core.Hold;
import com.winemall.product.stock.core.Hold.State;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A hold as a row of `stock_hold`, with one column for each value that any state has. It is mapped
/// by hand, so that the commands of an order read only the columns of the hold's state.
record HoldRow(
        Hold hold,
        String state,
        @Nullable Long sequence,
        @Nullable Integer position,
        @Nullable Instant waitUntil,
        @Nullable CancelReason reason,
        @Nullable Integer available,
        int restocked,
        int writtenOff) {

    static final String COLUMNS =
            """
            order_id, product_id, customer_id, sale_id, command_id, quantity, state, title,
            unit_price, backorder_seq, announced_position, wait_until,
            reason, available, restocked, written_off
            """;

    static HoldRow of(Hold hold) {
        return switch (hold.state()) {
            case State.Held _ -> ofUnits(hold, "HELD", 0, 0);
            case State.Committed(var restocked, var writtenOff) ->
                    ofUnits(hold, "COMMITTED", restocked, writtenOff);
            case State.SoldAtPos _ -> ofUnits(hold, "SOLD_AT_POS", 0, 0);
            case State.Released _ -> ofUnits(hold, "RELEASED", 0, 0);
            case State.Returned(var writtenOff) -> ofUnits(hold, "RETURNED", 0, writtenOff);
            case State.Rejected(var reason, var available) ->
                    new HoldRow(hold, "REJECTED", null, null, null, reason, available, 0, 0);
            case State.Backordered(var sequence, var position, var waitUntil) ->
                    new HoldRow(
                            hold, "BACKORDERED", sequence, position, waitUntil, null, null, 0, 0);
        };
    }

    @Nullable String title() {
        return hold.title() == null ? null : TitleColumns.json(hold.title());
    }

    static Hold read(ResultSet row, int number) throws SQLException {
        var customer = row.getObject("customer_id", UUID.class);
        var sale = row.getObject("sale_id", UUID.class);
        var title = row.getString("title");
        return new Hold(
                new OrderId(row.getObject("order_id", UUID.class)),
                new ProductId(row.getObject("product_id", UUID.class)),
                new CommandId(row.getString("command_id")),
                customer == null ? null : new CustomerId(customer),
                sale == null ? null : new SaleId(sale),
                row.getInt("quantity"),
                title == null ? null : TitleColumns.ofJson(title),
                row.getLong("unit_price"),
                row.getObject("backorder_seq") != null,
                state(row));
    }

    private static HoldRow ofUnits(Hold hold, String state, int restocked, int writtenOff) {
        return new HoldRow(hold, state, null, null, null, null, null, restocked, writtenOff);
    }

    private static State state(ResultSet row) throws SQLException {
        var state = row.getString("state");
        return switch (state) {
            case "HELD" -> new State.Held();
            case "COMMITTED" ->
                    new State.Committed(row.getInt("restocked"), row.getInt("written_off"));

            case "SOLD_AT_POS" -> new State.SoldAtPos();
            case "RELEASED" -> new State.Released();
            case "RETURNED" -> new State.Returned(row.getInt("written_off"));
            case "REJECTED" ->
                    new State.Rejected(
                            CancelReason.valueOf(row.getString("reason")), row.getInt("available"));
            case "BACKORDERED" ->
                    new State.Backordered(
                            row.getLong("backorder_seq"),
                            row.getInt("announced_position"),
                            instant(row, "wait_until"));
            default -> throw new IllegalStateException("unknown hold state " + state);
        };
    }
}
