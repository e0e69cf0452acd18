package com.winemall.order.backoffice.reports;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.backoffice.statement.AmountBreakdown.NoWine;
import com.winemall.order.backoffice.statement.AmountBreakdown.Wine;
import com.winemall.order.backoffice.statement.Booking;
import com.winemall.order.backoffice.statement.MoneyMovementRepository;
import com.winemall.order.orders.changes.ChangeNumberRepository;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import com.winemall.starter.jobs.PollingJob;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Stores the [SalesFigures] of each [Booking] and of its lines, and the shipped bottles, so that
/// the reports can add them up in SQL. It follows the change feed, and replaces all rows of an
/// order that has changed.
@Component
class BookingProjectionJob implements PollingJob {

    private static final String KEY = "order_id, test, position";

    private static final SqlTable<BookingRow> BOOKINGS =
            SqlTable.of(
                    "booking_figures",
                    KEY,
                    RecordMapper.of(BookingRow.class).flatten(SalesFigures.class));

    private static final SqlTable<LineRow> LINES =
            SqlTable.of(
                    "booking_line_figures",
                    KEY,
                    RecordMapper.of(LineRow.class).flatten(SalesFigures.class));

    private final JdbcClient jdbc;
    private final ChangeNumberRepository changes;
    private final MoneyMovementRepository movements;
    private final ShippedBottleRepository shipped;
    private final Supplier<PaymentMode> mode;
    private final TransactionOperations transaction;

    BookingProjectionJob(
            JdbcClient jdbc,
            ChangeNumberRepository changes,
            MoneyMovementRepository movements,
            ShippedBottleRepository shipped,
            Supplier<PaymentMode> mode,
            TransactionOperations transaction) {
        this.jdbc = jdbc;
        this.changes = changes;
        this.movements = movements;
        this.shipped = shipped;
        this.mode = mode;
        this.transaction = transaction;
    }

    @Override
    public String jobName() {
        return "booking-projection";
    }

    @Override
    public String dueCondition() {
        return ChangeNumberRepository.LAST_COMMITTED
                + " > (select max(change_number) from booking_cursor)";
    }

    @Override
    public int batchMax() {
        return 2_000;
    }

    /// No report waits for this, because each calls [#catchUp].
    @Override
    public Duration interval() {
        return Duration.ofMinutes(1);
    }

    /// Returns when the figures include every change that was committed before the call.
    void catchUp() {
        int handled;
        do {
            handled = transaction.execute(_ -> handleDue(batchMax()));
        } while (handled == batchMax());
    }

    @Override
    public int handleDue(int max) {
        boolean test = mode.get().test();
        long cursor =
                jdbc.sql("select change_number from booking_cursor where test = ? for update")
                        .param(test)
                        .query(Long.class)
                        .single();
        var read = changes.after(cursor, max);
        // The feed ends at the oldest open transaction. The last batch includes what was committed
        // after that, without moving the cursor there.
        replace(
                read.size() < max
                        ? changes.ordersChangedAfter(cursor)
                        : read.stream()
                                .map(ChangeNumberRepository.Change::orderId)
                                .collect(toSet()),
                test);
        if (!read.isEmpty()) {
            jdbc.sql("update booking_cursor set change_number = ? where test = ?")
                    .params(read.getLast().number(), test)
                    .update();
        }
        return read.size();
    }

    private void replace(Set<OrderId> orders, boolean test) {
        if (orders.isEmpty()) {
            return;
        }
        List<BookingRow> bookings = new ArrayList<>();
        List<LineRow> lines = new ArrayList<>();
        var byOrder =
                movements.ledgerOf(orders, test).stream()
                        .collect(groupingBy(Booking::orderId, LinkedHashMap::new, toList()));
        for (var ofOrder : byOrder.values()) {
            int bookingPosition = 0;
            int linePosition = 0;
            for (var booking : ofOrder) {
                bookings.add(BookingRow.of(booking, test, bookingPosition++));
                for (var line : booking.lines()) {
                    lines.add(LineRow.of(booking, line, test, linePosition++));
                }
            }
        }
        for (var table : List.of("booking_figures", "booking_line_figures", "shipped_bottles")) {
            jdbc.sql(
                            "delete from %s where order_id = any(array(select unnest(:ids::uuid[]))) and test = :test"
                                    .formatted(table))
                    .param("ids", texts(orders, OrderId::value))
                    .param("test", test)
                    .update();
        }
        shipped.add(orders, test);
        BOOKINGS.insert(jdbc, bookings);
        LINES.insert(jdbc, lines);
    }

    private record BookingRow(
            OrderId orderId,
            boolean test,
            int position,
            Instant at,
            Booking.Kind kind,
            CustomerId customerId,
            @Nullable SaleId saleId,
            PaymentMethod method,
            @Nullable String zoneCountry,
            @Nullable BigDecimal vatPercent,
            boolean isExport,
            SalesFigures figures) {

        static BookingRow of(Booking booking, boolean test, int position) {
            return new BookingRow(
                    booking.orderId(),
                    test,
                    position,
                    booking.at(),
                    booking.kind(),
                    booking.customerId(),
                    booking.saleId(),
                    booking.method(),
                    booking.zoneCountry(),
                    booking.vatPercent(),
                    booking.isExport(),
                    SalesFigures.of(booking.kind(), booking.lines()));
        }
    }

    private record LineRow(
            OrderId orderId,
            boolean test,
            int position,
            Instant at,
            @Nullable SaleId saleId,
            @Nullable ProductId productId,
            @Nullable LocalizedText title,
            @Nullable NoWine noWine,
            SalesFigures figures) {

        static LineRow of(Booking booking, Booking.Line line, boolean test, int position) {
            var wine = line.subject() instanceof Wine it ? it : null;
            return new LineRow(
                    booking.orderId(),
                    test,
                    position,
                    booking.at(),
                    booking.saleId(),
                    wine == null ? null : wine.id(),
                    wine == null ? null : wine.title(),
                    line.subject() instanceof NoWine it ? it : null,
                    SalesFigures.of(booking.kind(), List.of(line)));
        }
    }
}
