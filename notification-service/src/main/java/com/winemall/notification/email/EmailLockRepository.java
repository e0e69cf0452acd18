package com.winemall.notification.email;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.contracts.OrderId;
import com.winemall.starter.messaging.DelayedPartitioner;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Keeps the transactions that change emails from deadlocking. A poll changes many rows in several
/// statements, by order, by customer or by wine, so sorting the rows of each statement is not
/// enough.
///
/// A transaction that changes several stored rows therefore takes the lock of their [Group] before
/// anything else. Without that lock, a transaction may only insert emails with one call of
/// [EmailRepository#enqueue], change a single email, or skip the rows that are locked.
@Component
public class EmailLockRepository {

    /// The emails that the same transactions change. `ORDERS` comes last, so that [#lockAll] does
    /// not hold up these emails while it waits for a large batch of others.
    public enum Group {
        /// The read model of customers, and the emails about their accounts.
        CUSTOMERS,
        /// Announcements and their corrections.
        ANNOUNCEMENTS,
        /// The reminders of releases.
        RELEASES,
        /// Restock notices. The outcomes of orders change subscriptions, too, and rely on the order
        /// in which `RestockSubscriptionRepository` locks its rows.
        RESTOCKS,
        /// The emails and webhooks about all orders. [#lockOrders] locks only some of them.
        ORDERS;

        private String lockName() {
            return "emails of " + this;
        }
    }

    /// A multiple of the usual partition counts, so that each stripe belongs to one partition. All
    /// running versions must agree on it.
    private static final int ORDER_STRIPES = 240;

    private final JdbcClient jdbc;

    EmailLockRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Waits for the lock, and holds it until the current transaction ends.
    public void lock(Group group) {
        jdbc.sql("select pg_advisory_xact_lock(hashtext(:name))")
                .param("name", group.lockName())
                .query(_ -> {});
    }

    /// Locks the emails of these orders until the current transaction ends, using lock striping
    /// (ADR 11). Call it once per transaction. The shared lock of the group keeps out [#lockAll].
    public void lockOrders(Stream<OrderId> orders) {
        jdbc.sql(
                        """
                        select pg_advisory_xact_lock(hashtext(:name), stripe)
                        from pg_advisory_xact_lock_shared(hashtext(:name)),
                             unnest(:stripes::integer[]) as stripe
                        order by stripe
                        """)
                .param("name", Group.ORDERS.lockName())
                .param(
                        "stripes",
                        orders.mapToInt(EmailLockRepository::stripeOf).distinct().toArray())
                .query(_ -> {});
    }

    private static int stripeOf(OrderId order) {
        return DelayedPartitioner.partitionOf(order.toString().getBytes(UTF_8), ORDER_STRIPES);
    }

    /// Takes all locks, to change emails of any kind.
    public void lockAll() {
        for (var group : Group.values()) {
            lock(group);
        }
    }
}
