package com.winemall.starter.database.tracing;

import io.opentelemetry.api.trace.Span;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/// Creates spans for SQL statements, but only in sampled traces. All other callers get a plain
/// connection.
final class TracedDataSource extends DelegatingDataSource {

    private final DataSource traced;

    /// @param traced a data source that wraps the same pool and creates a span for each statement
    TracedDataSource(DataSource pool, DataSource traced) {
        super(pool);
        this.traced = traced;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return Span.current().getSpanContext().isSampled()
                ? traced.getConnection()
                : super.getConnection();
    }
}
