package com.winemall.order.orders.accounts;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.user.UserEvent.CustomerChanged;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.order.orders.placement.BlockedMailboxLookup;
import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Records the last block of each account. A blocked customer cannot pay, so a ballot has to
/// distinguish such a winner from one who let the order lapse (ADR 92). The orders of unconfirmed
/// customers with a blocked account's mailbox are held for staff (ADR 113).
@Component
class AccountBlockRepository implements BlockedMailboxLookup {

    private final JdbcClient jdbc;

    AccountBlockRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void record(List<CustomerChanged> changes) {
        changes.stream().filter(AccountBlockRepository::isBlocked).forEach(this::begin);
        end(changes.stream().filter(it -> !isBlocked(it)).toList());
    }

    @Override
    public Set<String> blockedAmong(List<String> mailboxHashes) {
        if (mailboxHashes.isEmpty()) {
            return Set.of();
        }
        return Set.copyOf(
                jdbc.sql(
                                "select mailbox_hash from account_block where mailbox_hash = any((select :hashes::text[])::text[])")
                        .param("hashes", texts(mailboxHashes, hash -> hash))
                        .query((row, _) -> row.getString(1))
                        .list());
    }

    /// A deleted account keeps no mailbox hash, and so blocks no mailbox.
    void eraseMailboxHashes(List<CustomerDeleted> deletions) {
        jdbc.sql(
                        """
                        update account_block set mailbox_hash = null, version = greatest(account_block.version, deleted.version)
                        from unnest(:ids::uuid[], :versions::bigint[]) as deleted (id, version)
                        where customer_id = deleted.id
                        """)
                .param("ids", texts(deletions, CustomerDeleted::customerId))
                .param("versions", texts(deletions, CustomerDeleted::version))
                .update();
    }

    private static boolean isBlocked(CustomerChanged change) {
        return change.accountState().blockedMailboxHash() != null;
    }

    private void begin(CustomerChanged change) {
        jdbc.sql(
                        """
                        insert into account_block (customer_id, version, mailbox_hash) values (?, ?, ?)
                        on conflict (customer_id) do update
                        set version = excluded.version, ended_at = null, mailbox_hash = excluded.mailbox_hash
                        where account_block.version < excluded.version
                        """)
                .params(change.customerId().value(), change.version())
                .param(change.accountState().blockedMailboxHash())
                .update();
    }

    /// An account that was never blocked gets a row, too, so that a block which its end has
    /// overtaken is known to be outdated.
    private void end(List<CustomerChanged> changes) {
        jdbc.sql(
                        """
                        with changed as (
                            select distinct on (id) *
                            from unnest(:ids::uuid[], :versions::bigint[], :ats::timestamptz[]) as given (id, version, at)
                            order by id, version desc)
                        insert into account_block (customer_id, version, ended_at)
                        select id, version, '-infinity' from changed
                        on conflict (customer_id) do update
                        set version = excluded.version, mailbox_hash = null,
                            ended_at = coalesce(account_block.ended_at,
                                                (select at from changed where id = excluded.customer_id))
                        where account_block.version < excluded.version
                        """)
                .param("ids", texts(changes, CustomerChanged::customerId))
                .param("versions", texts(changes, CustomerChanged::version))
                .param("ats", texts(changes, CustomerChanged::at))
                .update();
    }
}
