package com.winemall.starter.database.jpa;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.jdbc.support.SQLExceptionTranslator;

/// Translates a database error to the same exception for both Hibernate and `JdbcClient`. Without
/// it, Hibernate would report a server that shuts down as a `JpaSystemException`, which is not
/// recognised as an outage.
final class SqlFailureTranslator implements SQLExceptionTranslator {

    private final SQLExceptionTranslator standard = new SQLExceptionSubclassTranslator();

    @Override
    public DataAccessException translate(String task, @Nullable String sql, SQLException failure) {
        var translated = standard.translate(task, sql, failure);
        if (translated != null) {
            return translated;
        }
        // The pool closes a broken connection, and then rejects its rollback without an SQL state.
        // The transaction manager throws that failure instead of the one that broke the connection.
        if (sql == null && failure.getSQLState() == null) {
            return new DataAccessResourceFailureException(task, failure);
        }
        return new UncategorizedSQLException(task, sql, failure);
    }
}
