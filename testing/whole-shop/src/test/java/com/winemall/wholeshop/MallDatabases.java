package com.winemall.wholeshop;

import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/// SQL in the databases of the local mall.
final class MallDatabases {

    static final List<String> ALL =
            List.of("users", "products", "orders", "coupons", "orchestrator", "notifications");

    private MallDatabases() {}

    /// Returns the statements that would create the database's schema.
    static List<String> schemaOf(String database) throws IOException {
        var url = "postgresql://%1$s:%1$s@127.0.0.1:15432/%1$s".formatted(database);
        var dump =
                InstalledProgram.named("pg_dump").run("--schema-only", "--restrict-key=fixed", url);
        return List.of(dump.split(";\n", -1));
    }

    /// Returns the first column of the statement's rows, if it has any.
    static List<String> run(String database, String sql, Object... values) {
        var url = "jdbc:postgresql://127.0.0.1:15432/" + database;
        try (var connection = DriverManager.getConnection(url, database, database);
                var statement = connection.createStatement()) {
            List<String> column = new ArrayList<>();
            if (statement.execute(sql.formatted(values))) {
                var rows = statement.getResultSet();
                while (rows.next()) {
                    column.add(rows.getString(1));
                }
            }
            return column;
        } catch (SQLException e) {
            throw new IllegalStateException(database + " has rejected " + sql, e);
        }
    }
}
