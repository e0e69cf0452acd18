package com.winemall.audit;

import java.util.function.Function;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// Runs audit queries with custom plans, so that PostgreSQL plans each one for its parameter
/// values.
///
/// The same query reads all rows or a few, depending on these values (ADR 71). After some
/// executions of a prepared statement, PostgreSQL may otherwise switch to a generic plan, which
/// scans the whole table.
public class AuditQueries {

    private final JdbcClient jdbc;
    private final TransactionOperations transaction;

    AuditQueries(JdbcClient jdbc, TransactionOperations transaction) {
        this.jdbc = jdbc;
        this.transaction = transaction;
    }

    /// Runs a query and returns its result. If the caller has a transaction, the rest of that
    /// transaction is planned in the same way.
    public <T> T run(Function<JdbcClient, T> query) {
        return transaction.execute(_ -> {
            jdbc.sql("set local plan_cache_mode = force_custom_plan").update();
            return query.apply(jdbc);
        });
    }
}
