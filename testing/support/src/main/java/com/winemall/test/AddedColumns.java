package com.winemall.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.postgresql.PGConnection;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// During a rolling update the new version's migration adds columns while the old version serves
/// requests. The old version's connections hold prepared statements, and inside a transaction
/// PostgreSQL rejects one whose result would have another column than before: "cached plan must not
/// change result type".
public final class AddedColumns {

    /// One for each connection of a service's pool.
    private static final int THREADS = 8;

    /// Enough for every connection to use each of its statements again.
    private static final int CALLS = 5 * THREADS;

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int LOCK_ATTEMPTS_MAX = 50;
    private static final String LOCK_NOT_AVAILABLE = "55P03";

    private final DataSource database;
    private final JdbcClient jdbc;
    private final TransactionTemplate transaction;
    private final AtomicInteger calls = new AtomicInteger();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

    private AddedColumns(DataSource database) {
        this.database = database;
        this.jdbc = JdbcClient.create(database);
        this.transaction = new TransactionTemplate(new JdbcTransactionManager(database));
    }

    /// Adds a column to each table, one after the other, while eight threads repeat the workload.
    /// Fails if a call of the workload fails.
    ///
    /// @param database the connection pool of the service under test
    /// @param workload a task that uses the service's tables, and throws on an unexpected response
    public static void assertHarmless(DataSource database, ThrowingCallable workload) {
        new AddedColumns(database).run(workload);
    }

    private void run(ThrowingCallable workload) {
        var tables =
                jdbc.sql(
                                """
                                select format('%I', relname)
                                from pg_class
                                where relnamespace = 'public'::regnamespace
                                  and relkind in ('r', 'p') and not relispartition
                                  and relname not like 'flyway_schema_history%'
                                order by relname
                                """)
                        .query((row, _) -> row.getString(1))
                        .list();
        assertThat(tables).isNotEmpty();
        prepareAtFirstUse();
        var stopped = new AtomicBoolean();
        try (var threads = Executors.newFixedThreadPool(THREADS)) {
            for (int i = 0; i < THREADS; i++) {
                threads.execute(() -> loop(workload, stopped));
            }
            try {
                awaitCalls(CALLS);
                for (var table : tables) {
                    alter(table, "add column added_by_test text");
                    awaitCalls(CALLS / tables.size());
                }
                awaitCalls(CALLS);
            } finally {
                stopped.set(true);
            }
        }
        tables.forEach(table -> alter(table, "drop column if exists added_by_test"));
        assertThat(failures).as("failures among %s calls", calls).isEmpty();
    }

    /// The driver prepares a statement on the server at its fifth use, without this.
    private void prepareAtFirstUse() {
        List<Connection> pool = new ArrayList<>();
        try {
            try {
                for (int i = 0; i < THREADS; i++) {
                    var connection = database.getConnection();
                    pool.add(connection);
                    connection.unwrap(PGConnection.class).setPrepareThreshold(1);
                }
            } catch (SQLTransientConnectionException _) {
                // order-service keeps one connection for notifications.
                assertThat(pool).isNotEmpty();
            }
            for (var connection : pool) {
                connection.close();
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private void loop(ThrowingCallable workload, AtomicBoolean stopped) {
        while (!stopped.get() && failures.isEmpty()) {
            try {
                workload.call();
            } catch (Throwable failure) {
                failures.add(failure);
            }
            calls.incrementAndGet();
        }
    }

    private void awaitCalls(int more) {
        int target = calls.get() + more;
        await("calls of the workload")
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> calls.get() >= target || !failures.isEmpty());
    }

    /// Waits for the table's lock only briefly: requests queue behind it, with locks of their own.
    private void alter(String table, String change) {
        for (int attempt = 1; ; attempt++) {
            try {
                transaction.executeWithoutResult(_ -> {
                    jdbc.sql("set local lock_timeout = '200ms'").update();
                    jdbc.sql("alter table " + table + " " + change).update();
                });
                return;
            } catch (DataAccessException e) {
                if (attempt == LOCK_ATTEMPTS_MAX || !isLockTimeout(e)) {
                    throw e;
                }
            }
        }
    }

    private static boolean isLockTimeout(DataAccessException failure) {
        return failure.getRootCause() instanceof SQLException cause
                && LOCK_NOT_AVAILABLE.equals(cause.getSQLState());
    }
}
