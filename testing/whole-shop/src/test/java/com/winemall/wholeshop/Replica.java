package com.winemall.wholeshop;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

/// Copies of some databases of the mall, as an asynchronous replica has them that has stopped
/// following. The services keep running, and only lose their connections.
record Replica(List<String> databases) {

    /// Copies the databases as they are at one moment.
    static Replica of(List<String> databases) throws SQLException {
        var replica = new Replica(databases);
        // A test that has failed may have left its copies.
        replica.forEach("drop database if exists %s_replica");
        replica.disconnect();
        replica.forEach("create database %1$s_replica template %1$s owner %1$s");
        replica.forEach("alter database %s allow_connections true");
        return replica;
    }

    /// Replaces the databases by their copies. All that was committed in between is lost.
    void takeOver() throws SQLException {
        disconnect();
        forEach("drop database %s with (force)");
        forEach("alter database %1$s_replica rename to %1$s");
    }

    private void disconnect() throws SQLException {
        forEach("alter database %s allow_connections false");
        forEach("select pg_terminate_backend(pid) from pg_stat_activity where datname = '%s'");
    }

    private void forEach(String sql) throws SQLException {
        try (var connection =
                        DriverManager.getConnection(
                                "jdbc:postgresql://127.0.0.1:15432/postgres?user=postgres");
                var statement = connection.createStatement()) {
            for (var database : databases) {
                statement.execute(sql.formatted(database));
            }
        }
    }
}
