package com.winemall.order.invoices;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The orders that may lack a document, and the cursor in the changes of orders that finds them.
///
/// A trial and a live shop each have their own. While a shop goes live, an instance that is still
/// in trial mode sees no live payments, and would take them for done.
@Repository
class InvoiceTaskRepository {

    private static final Duration RETRY_FIRST = Duration.ofSeconds(5);
    private static final Duration RETRY_MAX = Duration.ofMinutes(5);
    private static final int ERROR_LENGTH_MAX = 300;

    private final JdbcClient jdbc;
    private final Supplier<PaymentMode> mode;

    InvoiceTaskRepository(JdbcClient jdbc, Supplier<PaymentMode> mode) {
        this.jdbc = jdbc;
        this.mode = mode;
    }

    /// Takes the lock under which changes are read.
    ///
    /// @return the number of the last change that was read; empty if another instance has the lock
    Optional<Long> lockCursor() {
        return inMode(
                        "select change_number from invoice_cursor where test = :test for no key update skip locked")
                .query(Long.class)
                .optional();
    }

    /// Waits for any other issuer of this order's documents.
    void lockOrder(OrderId order) {
        jdbc.sql("select pg_advisory_xact_lock(hashtextextended(:key, 0))")
                .param("key", "invoice/" + order)
                .query()
                .listOfRows();
    }

    long cursor() {
        return inMode("select change_number from invoice_cursor where test = :test")
                .query(Long.class)
                .single();
    }

    void moveCursor(long changeNumber) {
        inMode("update invoice_cursor set change_number = :number where test = :test")
                .param("number", changeNumber)
                .update();
    }

    /// An order whose attempt has failed is due again at once, because its change may fix the
    /// failure.
    void add(Collection<OrderId> orders, Instant now) {
        inMode(
                        """
                        insert into invoice_task (order_id, test, due_at)
                        select id, :test, :now from unnest(:ids::uuid[]) as id order by id
                        on conflict (order_id, test) do update
                        set request = excluded.request,
                            due_at = least(invoice_task.due_at, excluded.due_at)
                        """)
                .param("ids", texts(orders, OrderId::value))
                .param("now", utc(now))
                .update();
    }

    /// Postpones the task that it returns, so that other instances take other tasks.
    Optional<Task> claimNext(Instant now) {
        return inMode(
                        """
                        update invoice_task set due_at = :retry
                        where test = :test and order_id = (
                            select order_id from invoice_task where test = :test and due_at <= :now
                            order by due_at, order_id limit 1 for update skip locked)
                        returning order_id, request, failures
                        """)
                .param("retry", utc(now.plus(RETRY_FIRST)))
                .param("now", utc(now))
                .query(RecordMapper.of(Task.class))
                .optional();
    }

    /// The task stays if its order has changed again meanwhile.
    void finish(Task task) {
        inMode(
                        "delete from invoice_task where order_id = :order and test = :test and request = :request")
                .param("order", task.orderId().value())
                .param("request", task.request())
                .update();
    }

    /// The delay before the next attempt doubles with each failure.
    void fail(Task task, String error, Instant now) {
        var pause = RETRY_FIRST.multipliedBy(1L << Math.min(task.failures(), 10));
        inMode(
                        """
                        update invoice_task
                        set failures = failures + 1, error = left(:error, :length), due_at = :due
                        where order_id = :order and test = :test
                        """)
                .param("order", task.orderId().value())
                .param("error", error)
                .param("length", ERROR_LENGTH_MAX)
                .param("due", utc(now.plus(pause.compareTo(RETRY_MAX) < 0 ? pause : RETRY_MAX)))
                .update();
    }

    Set<OrderId> orders() {
        return inMode("select order_id from invoice_task where test = :test")
                .query(RecordMapper.of(OrderId.class).rename("value", "order_id"))
                .set();
    }

    long countFailing() {
        return inMode("select count(*) from invoice_task where test = :test and failures > 0")
                .query(Long.class)
                .single();
    }

    List<InvoiceFailure> failures(int max) {
        return inMode(
                        """
                        select order_id, failures as attempts, error, due_at as next_attempt_at
                        from invoice_task
                        where test = :test and failures > 0
                        order by order_id
                        limit :max
                        """)
                .param("max", max)
                .query(RecordMapper.of(InvoiceFailure.class))
                .list();
    }

    private JdbcClient.StatementSpec inMode(String sql) {
        return jdbc.sql(sql).param("test", mode.get().test());
    }

    record Task(OrderId orderId, long request, int failures) {}

    /// An order whose invoice or credit note could not be issued.
    ///
    /// @param orderId the order ID
    /// @param attempts the number of failed attempts
    /// @param error the last error message, in English
    /// @param nextAttemptAt when the next retry is due
    record InvoiceFailure(OrderId orderId, int attempts, String error, Instant nextAttemptAt) {}
}
