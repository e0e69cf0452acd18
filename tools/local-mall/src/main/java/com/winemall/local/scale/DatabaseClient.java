package com.winemall.local.scale;

import com.winemall.local.ports.Ports;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

/// A direct connection to a service's database, without added latency. Each parameter of a
/// statement is a list, which is bound as a text array.
final class DatabaseClient implements AutoCloseable {

    private final Connection connection;

    DatabaseClient(Ports ports, String name) throws SQLException {
        this.connection = DriverManager.getConnection(ports.jdbcUrl(name), name, name);
    }

    void execute(String sql, List<?>... arrays) {
        try (var statement = prepare(sql, arrays)) {
            statement.execute();
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    long count(String sql, List<?>... arrays) {
        try (var statement = prepare(sql, arrays);
                var rows = statement.executeQuery()) {
            rows.next();
            return rows.getLong(1);
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    /// @throws IllegalStateException if the query returns another number
    void expect(long expected, String sql, List<?>... arrays) {
        long actual = count(sql, arrays);
        if (actual != expected) {
            throw new IllegalStateException(
                    "Expected %d, but got %d from: %s".formatted(expected, actual, sql));
        }
    }

    private PreparedStatement prepare(String sql, List<?>... arrays) throws SQLException {
        var statement = connection.prepareStatement(sql);
        for (int i = 0; i < arrays.length; i++) {
            statement.setObject(
                    i + 1, arrays[i].stream().map(Object::toString).toArray(String[]::new));
        }
        return statement;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
