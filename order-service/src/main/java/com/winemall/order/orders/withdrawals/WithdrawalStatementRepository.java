package com.winemall.order.orders.withdrawals;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.settings.installation.RetentionPeriods;
import com.winemall.starter.database.jdbc.SqlTable;
import com.winemall.starter.jobs.RetentionPolicy;
import com.winemall.starter.jobs.RetentionPolicyProvider;
import com.winemall.starter.web.Paging;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

@Repository
class WithdrawalStatementRepository implements RetentionPolicyProvider {

    private static final SqlTable<WithdrawalStatement> TABLE =
            SqlTable.of("withdrawal_statement", "id", WithdrawalStatement.class);

    private final JdbcClient jdbc;
    private final RetentionPeriods retention;

    WithdrawalStatementRepository(JdbcClient jdbc, RetentionPeriods retention) {
        this.jdbc = jdbc;
        this.retention = retention;
    }

    /// Inserts a statement that is due for [WithdrawalStatementJob] at once.
    void add(WithdrawalStatement statement) {
        TABLE.derive("due_at", "timestamptz", WithdrawalStatement::receivedAt)
                .insert(jdbc, List.of(statement));
    }

    WithdrawalStatement update(WithdrawalStatement statement) {
        TABLE.update(jdbc, List.of(statement));
        return statement;
    }

    /// Lock a statement before its order.
    Optional<WithdrawalStatement> lock(UUID id) {
        return jdbc.sql(TABLE.select() + "where id = :id for update")
                .param("id", id)
                .query(TABLE)
                .optional();
    }

    /// Bulk statements come last, so that a flood delays no other network.
    List<WithdrawalStatement> lease(Instant now, Instant until, int max) {
        return jdbc.sql(
                        """
                        update withdrawal_statement set due_at = :until
                        where id = any(array(select id from withdrawal_statement
                                             where due_at <= :now
                                             order by bulk, due_at
                                             limit :max
                                             for update skip locked))
                        returning %s
                        """
                                .formatted(TABLE.names()))
                .param("now", utc(now))
                .param("until", utc(until))
                .param("max", max)
                .query(TABLE)
                .list();
    }

    /// Locks a leased statement and ends its lease for good.
    ///
    /// @return empty if another instance has already processed it
    Optional<WithdrawalStatement> markProcessed(UUID id) {
        return jdbc.sql(
                        """
                        update withdrawal_statement set due_at = null
                        where id = :id and due_at is not null
                        returning %s
                        """
                                .formatted(TABLE.names()))
                .param("id", id)
                .query(TABLE)
                .optional();
    }

    /// Deletes a statement if an earlier one has the same texts, ignoring case, and the same status
    /// and order. A closed statement stays.
    ///
    /// @return whether it was deleted
    boolean deleteIfRepeated(UUID id) {
        return jdbc.sql(
                                """
                                delete from withdrawal_statement as later
                                where id = :id and status <> 'CLOSED'
                                  and exists (select from withdrawal_statement as earlier
                                              where lower(earlier.email) = lower(later.email)
                                                and lower(earlier.order_number) = lower(later.order_number)
                                                and lower(earlier.name) = lower(later.name)
                                                and earlier.status = later.status
                                                and earlier.order_id is not distinct from later.order_id
                                                and earlier.bulk <= later.bulk
                                                and earlier.id < later.id)
                                """)
                        .param("id", id)
                        .update()
                > 0;
    }

    List<WithdrawalStatement> of(OrderId order) {
        return jdbc.sql(TABLE.select() + "where order_id = :order order by id")
                .param("order", order.value())
                .query(TABLE)
                .list();
    }

    List<WithdrawalStatement> pageOfOpen(Paging paging) {
        return jdbc.sql(
                        TABLE.select()
                                + """
                                where status = 'OPEN'
                                  and (:after::uuid is null
                                       or (bulk, id) > (exists (select from withdrawal_statement
                                                                where id = :after::uuid and bulk),
                                                        :after::uuid))
                                order by bulk, id offset :offset limit :size
                                """)
                .param("after", paging.after())
                .param("offset", paging.offset())
                .param("size", paging.size())
                .query(TABLE)
                .list();
    }

    /// @param limit the number at which counting stops
    long countOpen(long limit) {
        return jdbc.sql(
                        """
                        select count(*)
                        from (select from withdrawal_statement where status = 'OPEN' limit :limit) as counted
                        """)
                .param("limit", limit)
                .query(Long.class)
                .single();
    }

    /// A statement about an order is part of its contract, also after the account is deleted. An
    /// open one is deleted only if it is bulk and matches no order, like an email in a spam folder.
    @Override
    public List<RetentionPolicy> retentionPolicies() {
        return List.of(
                RetentionPolicy.forTable(
                        "withdrawal_statement", "settled_at < :before", retention.contracts()),
                RetentionPolicy.forTable(
                        "withdrawal_statement",
                        "settled_at < :before and order_id is null",
                        retention.notices()),
                RetentionPolicy.forTable(
                        "withdrawal_statement",
                        "received_at < :before and bulk and order_id is null",
                        retention.notices()));
    }
}
