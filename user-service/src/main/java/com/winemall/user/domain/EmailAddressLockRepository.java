package com.winemall.user.domain;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Reserves email addresses until the transaction ends. The constraints of `user_account` would
/// reject a taken address as well, but PostgreSQL would then write the address into its log.
@Component
public class EmailAddressLockRepository {

    private final JdbcClient jdbc;

    EmailAddressLockRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Reserves the addresses of users who are about to be added.
    ///
    /// @return false if one of the addresses belongs to a user
    boolean claimForSignUp(List<User> users) {
        return claim(
                users, users.stream().map(user -> new EmailAddress(user.email())).toList(), false);
    }

    /// Reserves an address for a locked user who is about to confirm it.
    ///
    /// @return false if another user has confirmed the same mailbox, or holds the address and does
    ///   not [yield it][User#yieldsEmail]
    public boolean claimForConfirmation(User user, EmailAddress email) {
        return claim(List.of(user), List.of(email), true);
    }

    private boolean claim(List<User> claimants, List<EmailAddress> emails, boolean isConfirmed) {
        jdbc.sql(
                        """
                        select pg_advisory_xact_lock(hashtextextended('mailbox ' || mailbox, 0))
                        from (select distinct unnest(:mailboxes::text[]) as mailbox
                              order by 1) as sorted
                        """)
                .param("mailboxes", texts(emails, EmailAddress::mailbox))
                .query()
                .listOfRows();
        // With `exists`, PostgreSQL would expect an early match, and scan the table for a batch.
        boolean isTaken =
                jdbc.sql(
                                """
                                select count(*) filter (where id <> all(:ids::uuid[])) > 0
                                from user_account
                                where email_key = any(:keys::text[])
                                      and (not :confirmed or email_confirmed or role <> 'CUSTOMER'
                                           or unclaimed and (imported_at is not null or blocked_at is not null))
                                   or :confirmed and confirmed_mailbox = any(:mailboxes::text[])
                                """)
                        .param("ids", texts(claimants, User::id))
                        .param("keys", texts(emails, EmailAddress::key))
                        .param("confirmed", isConfirmed)
                        .param("mailboxes", texts(emails, EmailAddress::mailbox))
                        .query(Boolean.class)
                        .single();
        return !isTaken;
    }
}
