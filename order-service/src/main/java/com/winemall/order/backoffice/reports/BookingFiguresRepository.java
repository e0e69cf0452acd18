package com.winemall.order.backoffice.reports;

import com.winemall.contracts.SaleId;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.spreadsheets.export.DateRange;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/// Reads the figures that [BookingProjectionJob] stores. They are never stale for a reader.
@Repository
class BookingFiguresRepository {

    private final JdbcClient jdbc;
    private final BookingProjectionJob projection;
    private final Supplier<PaymentMode> mode;
    private final TransactionTemplate snapshot;

    BookingFiguresRepository(
            JdbcClient jdbc,
            BookingProjectionJob projection,
            Supplier<PaymentMode> mode,
            PlatformTransactionManager transactions) {
        this.jdbc = jdbc;
        this.projection = projection;
        this.mode = mode;
        this.snapshot = new TransactionTemplate(transactions);
        snapshot.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
    }

    /// Runs the queries in one snapshot. They must not call another service.
    <T> T read(DateRange days, @Nullable SaleId sale, Function<BookingSums, T> queries) {
        projection.catchUp();
        return snapshot.execute(_ -> {
            // A day and a year need different plans, and a year's customers would spill to disk.
            jdbc.sql("set local plan_cache_mode = force_custom_plan; set local work_mem = '32MB'")
                    .update();
            return queries.apply(new BookingSums(jdbc, days, sale, mode.get().test()));
        });
    }
}
