package com.winemall.user.member;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Reserves e-mail addresses until the transaction ends. The constraints of `member` would refuse a
/// taken address as well, but PostgreSQL would then write the address into its log.
@Component
public class EmailLockRepository {

    private final JdbcClient jdbc;

    EmailLockRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Reserves the addresses of members who are about to be added.
    ///
    /// @return false if one of the addresses belongs to a member
    boolean claimForSignUp(List<Member> members) {
        return claim(
                members,
                members.stream().map(member -> new EmailAddress(member.email())).toList(),
                false);
    }

    /// Reserves an address for a locked member who is about to confirm it.
    ///
    /// @return false if another member has the address, or has confirmed the same mailbox
    public boolean claimForConfirmation(Member member, EmailAddress email) {
        return claim(List.of(member), List.of(email), true);
    }

    private boolean claim(List<Member> claimants, List<EmailAddress> emails, boolean isConfirmed) {
        jdbc.sql(
                        """
                        select pg_advisory_xact_lock(hashtextextended('mailbox ' || mailbox, 0))
                        from (select distinct unnest(:mailboxes::text[]) as mailbox
                              order by 1) as sorted
                        """)
                .param("mailboxes", texts(emails, EmailAddress::mailbox))
                .query()
                .listOfRows();
        boolean isTaken =
                jdbc.sql(
                                """
                                select exists (
                                    select
                                    from member
                                    where id <> all(:ids::uuid[])
                                      and (email_key = any(:keys::text[])
                                           or :confirmed
                                              and confirmed_mailbox = any(:mailboxes::text[])))
                                """)
                        .param("ids", texts(claimants, Member::id))
                        .param("keys", texts(emails, EmailAddress::key))
                        .param("confirmed", isConfirmed)
                        .param("mailboxes", texts(emails, EmailAddress::mailbox))
                        .query(Boolean.class)
                        .single();
        return !isTaken;
    }
}
