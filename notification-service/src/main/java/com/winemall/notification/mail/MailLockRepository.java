package com.winemall.notification.mail;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Keeps the transactions that change mails from deadlocking. A poll changes many rows in several
/// statements, by order, by customer or by wine, so sorting the rows of each statement is not
/// enough.
///
/// A transaction that changes several stored rows therefore takes the lock of their [Group] before
/// anything else. Without that lock, a transaction may only insert mails with one call of
/// [MailRepository#write], change a single mail, or skip the rows that are locked.
@Component
public class MailLockRepository {

    /// The mails that the same transactions change. `ORDERS` comes last, so that [#lockAll] does
    /// not hold up these mails while it waits for a large batch of others.
    public enum Group {
        /// The read model of customers, and the mails about their accounts.
        CUSTOMERS,
        /// Announcements and their corrections.
        ANNOUNCEMENTS,
        /// The reminders of releases.
        RELEASES,
        /// Restock notices. The outcomes of orders change subscriptions, too, and rely on the order
        /// in which `RestockSubscriptionRepository` locks its rows.
        RESTOCKS,
        /// The mails and webhooks about orders.
        ORDERS
    }

    private final JdbcClient jdbc;

    MailLockRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Waits for the lock, and holds it until the current transaction ends.
    public void lock(Group group) {
        jdbc.sql("select pg_advisory_xact_lock(hashtext(:name))")
                .param("name", "mails of " + group)
                .query(_ -> {});
    }

    /// Takes all locks, to change mails of any kind.
    public void lockAll() {
        for (var group : Group.values()) {
            lock(group);
        }
    }
}
