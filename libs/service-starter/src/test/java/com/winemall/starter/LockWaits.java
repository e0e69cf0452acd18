package com.winemall.starter;

import org.springframework.jdbc.core.simple.JdbcClient;

/// Finds statements that wait for a lock of another transaction. Other tests share the server, so
/// only this database counts.
public final class LockWaits {

    private LockWaits() {}

    public static boolean exist(JdbcClient jdbc) {
        return jdbc.sql(
                        """
                        select exists (select from pg_stat_activity
                                       where datname = current_database() and wait_event_type = 'Lock')
                        """)
                .query(Boolean.class)
                .single();
    }
}
