package com.winemall.order.backoffice.reports;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static java.util.stream.Collectors.joining;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.backoffice.statement.AmountBreakdown.NoWine;
import com.winemall.order.backoffice.statement.Ledger;
import com.winemall.spreadsheets.export.DateRange;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Adds up the stored figures of some bookings. [BookingFiguresRepository] runs these queries in
/// one snapshot, so all have the same total.
///
/// @param days the date range, which may be unbounded only when filtering by sale
/// @param sale the sale to filter by, or null for all orders
record BookingSums(JdbcClient jdbc, DateRange days, @Nullable SaleId sale, boolean test) {

    private static final String FIGURES = RecordMapper.of(SalesFigures.class).names();
    private static final String SUMS = eachFigure("sum(%1$s)::bigint as %1$s", ", ");

    /// A row disappears if a correction has reversed all of it.
    private static final String IS_NOT_ZERO = eachFigure("sum(%s) <> 0", " or ");

    private static String eachFigure(String format, String separator) {
        return Stream.of(FIGURES.split(", ", -1))
                .map(format::formatted)
                .collect(joining(separator));
    }

    /// Returns the times of the first and the last booking.
    Span span() {
        return select("select min(at) as first, max(at) as last from booking_figures where %s")
                .query(RecordMapper.of(Span.class))
                .single();
    }

    /// Returns a row for each combination of day, payment method and sale, the oldest first.
    ///
    /// @param starts the start of each day. PostgreSQL need not know the shop's time zone
    List<OfDay> byDay(List<Instant> starts) {
        return select(
                        """
                        select width_bucket(at, (select :starts::timestamptz[])) - 1 as day, method, sale_id,
                               %2$s
                        from booking_figures where %1$s
                        group by 1, 2, 3
                        order by min(at)
                        """)
                .param("starts", texts(starts, it -> it))
                .query(mapper(OfDay.class))
                .list();
    }

    /// Returns the customers with the highest gross. Of two with the same, the earlier comes first.
    List<OfCustomer> bestCustomers(int limit) {
        return select(
                        """
                        select customer_id, %2$s, count(*) over () as rows
                        from booking_figures where %1$s
                        group by customer_id having %3$s
                        order by gross desc, min(at), customer_id
                        limit :limit
                        """)
                .param("limit", limit)
                .query(mapper(OfCustomer.class))
                .list();
    }

    /// Like [#bestCustomers]. Each wine has the title of its latest booking.
    List<OfWine> bestWines(int limit) {
        // The microseconds keep the wines of one order in the sequence of its lines.
        return select(
                        """
                        select product_id, (array_agg(title order by last desc))[1]::jsonb as title, %2$s,
                               count(*) over () as rows
                        from (select product_id, title, %2$s, max(at) as last,
                                     min(at + position * interval '1 microsecond') as first
                              from booking_line_figures where %1$s and product_id is not null
                              group by product_id, title) as titled
                        group by product_id having %3$s
                        order by gross desc, min(first), product_id
                        limit :limit
                        """)
                .param("limit", limit)
                .query(mapper(OfWine.class))
                .list();
    }

    List<WithoutWine> withoutWine() {
        return select(
                        """
                        select no_wine, %2$s
                        from booking_line_figures where %1$s and no_wine is not null
                        group by no_wine
                        """)
                .query(mapper(WithoutWine.class))
                .list();
    }

    /// Returns a row for each country and rate, the oldest first. 5.5 and 5.50 stay apart.
    List<AtRate> byRate() {
        return select(
                        """
                        select zone_country, vat_percent, is_export, %2$s
                        from booking_figures where %1$s
                        group by zone_country, vat_percent, scale(vat_percent), is_export
                        order by min(at)
                        """)
                .query(mapper(AtRate.class))
                .list();
    }

    /// Returns the keys of exactly the bookings that are added up.
    List<Ledger.Key> keys() {
        return select(
                        """
                        select at, order_id, kind from booking_figures where %s
                        group by at, order_id, kind
                        order by at, order_id, min(position)
                        """)
                .query(RecordMapper.of(Ledger.Key.class))
                .list();
    }

    /// @param sql a format whose arguments are the condition, [#SUMS] and [#IS_NOT_ZERO]
    private JdbcClient.StatementSpec select(String sql) {
        var condition =
                "test = :test"
                        + (days.start() == null ? "" : " and at >= :start")
                        + (days.end() == null ? "" : " and at < :end")
                        + (sale == null ? "" : " and sale_id = :sale");
        return jdbc.sql(sql.formatted(condition, SUMS, IS_NOT_ZERO))
                .param("test", test)
                .param("start", utc(days.start()))
                .param("end", utc(days.end()))
                .param("sale", sale == null ? null : sale.value());
    }

    private static <R extends Record> RecordMapper<R> mapper(Class<R> row) {
        return RecordMapper.of(row).flatten(SalesFigures.class);
    }

    /// Both are null if there is no booking.
    record Span(@Nullable Instant first, @Nullable Instant last) {}

    /// @param day the index of the day's start
    record OfDay(int day, PaymentMethod method, @Nullable SaleId saleId, SalesFigures figures) {}

    /// @param rows the length of the list without its limit
    record OfCustomer(CustomerId customerId, SalesFigures figures, int rows) {}

    /// @param rows the length of the list without its limit
    record OfWine(ProductId productId, LocalizedText title, SalesFigures figures, int rows) {}

    record WithoutWine(NoWine noWine, SalesFigures figures) {}

    record AtRate(
            @Nullable String zoneCountry,
            @Nullable BigDecimal vatPercent,
            boolean isExport,
            SalesFigures figures) {}
}
