package com.winemall.audit;

import java.util.function.Function;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// Runs the audit's queries so that PostgreSQL plans each of them for the values of its parameters.
///
/// The same query reads all rows or a few, depending on these values (ADR 71). After some
/// executions of a prepared statement, PostgreSQL may otherwise keep one plan for all values, which
/// reads the whole table.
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
