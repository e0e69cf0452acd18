package com.winemall.orchestrator;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.ToIntFunction;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/// An open transaction that locks the row of a saga until it is closed and rolled back.
public final class OpenTransaction implements AutoCloseable {

    private final Connection connection;

    private OpenTransaction(Connection connection) {
        this.connection = connection;
    }

    public static OpenTransaction startingTheSagaOf(OrderPlaced order, DataSource database) {
        return open(
                database,
                statements ->
                        statements
                                .sql(
                                        "insert into saga_order (order_id, order_placed) values (:order, '{}')")
                                .param("order", order.orderId().value())
                                .update());
    }

    public static OpenTransaction changingTheSagaOf(OrderPlaced order, DataSource database) {
        return open(
                database,
                statements ->
                        statements
                                .sql("update saga set updated_at = now() where order_id = :order")
                                .param("order", order.orderId().value())
                                .update());
    }

    private static OpenTransaction open(DataSource database, ToIntFunction<JdbcClient> written) {
        try {
            var connection = database.getConnection();
            connection.setAutoCommit(false);
            var statements = JdbcClient.create(new SingleConnectionDataSource(connection, true));
            assertThat(written.applyAsInt(statements)).isEqualTo(1);
            return new OpenTransaction(connection);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        try (connection) {
            connection.rollback();
            connection.setAutoCommit(true);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
