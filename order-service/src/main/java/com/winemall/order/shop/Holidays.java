package com.winemall.order.shop;

import static com.winemall.starter.jdbc.Rows.instant;
import static com.winemall.starter.jdbc.Rows.utc;

import com.winemall.contracts.LocalizedText;
import com.winemall.starter.notifications.NotificationListener;
import com.winemall.starter.notifications.PostgresNotifications;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// The closure, kept in memory so that checking it costs an order no query. Each instance reads it
/// again when it is notified of a change, or may have missed one.
@Component
public class Holidays implements NotificationListener {

    private static final String CHANNEL = "closure_changed";

    private final JdbcClient jdbc;
    private final PostgresNotifications notifications;
    private final TransactionOperations transaction;
    private final Clock clock;

    private volatile @Nullable Holiday known;
    private volatile boolean isRead;

    Holidays(
            JdbcClient jdbc,
            PostgresNotifications notifications,
            TransactionOperations transaction,
            Clock clock) {
        this.jdbc = jdbc;
        this.notifications = notifications;
        this.transaction = transaction;
        this.clock = clock;
    }

    /// Empty while the shop is open.
    public Optional<Holiday> inForce() {
        return notOver().filter(it -> it.includes(clock.instant()));
    }

    /// For controllers.
    ///
    /// @throws ProblemException `SHOP_CLOSED`
    public void requireOpen() {
        var closure = inForce();
        if (closure.isPresent()) {
            throw closure.get().refusal();
        }
    }

    /// Also one that has not begun.
    Optional<Holiday> notOver() {
        if (!isRead) {
            resync();
        }
        return Optional.ofNullable(known).filter(it -> it.until().isAfter(clock.instant()));
    }

    void set(Holiday closure) {
        change(
                jdbc.sql(
                                """
                                insert into shop_closure (closed_at, open_at, message_ko, message_en)
                                values (:from, :until, :ko, :en)
                                on conflict (id) do update
                                set closed_at = :from, open_at = :until, message_ko = :ko, message_en = :en
                                """)
                        .param("from", utc(closure.from()))
                        .param("until", utc(closure.until()))
                        .param("ko", closure.message().ko())
                        .param("en", closure.message().en()));
    }

    void remove() {
        change(jdbc.sql("delete from shop_closure"));
    }

    private void change(JdbcClient.StatementSpec statement) {
        transaction.executeWithoutResult(_ -> {
            statement.update();
            notifications.send(CHANNEL, List.of("changed"));
        });
        resync();
    }

    @Override
    public String channel() {
        return CHANNEL;
    }

    @Override
    public void received(String notice) {
        resync();
    }

    /// Synchronized, so that an older row never replaces a newer one.
    @Override
    public synchronized void resync() {
        known =
                jdbc.sql("select closed_at, open_at, message_ko, message_en from shop_closure")
                        .query((row, _) ->
                                new Holiday(
                                        instant(row, "closed_at"),
                                        instant(row, "open_at"),
                                        new LocalizedText(
                                                row.getString("message_ko"),
                                                row.getString("message_en"))))
                        .optional()
                        .orElse(null);
        isRead = true;
    }
}
