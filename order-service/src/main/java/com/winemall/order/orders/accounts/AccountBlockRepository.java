package com.winemall.order.orders.accounts;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.user.UserEvent.CustomerChanged;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Records the last block of each account. A blocked customer cannot pay, so a ballot has to
/// distinguish such a winner from one who let the order lapse (ADR 96).
@Component
class AccountBlockRepository {

    private final JdbcClient jdbc;

    AccountBlockRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void record(List<CustomerChanged> changes) {
        changes.stream().filter(AccountBlockRepository::isBlocked).forEach(this::begin);
        end(changes.stream().filter(it -> !isBlocked(it)).toList());
    }

    private static boolean isBlocked(CustomerChanged change) {
        return Boolean.TRUE.equals(change.accountState().blocked());
    }

    private void begin(CustomerChanged change) {
        jdbc.sql(
                        """
                        insert into account_block (customer_id, version) values (?, ?)
                        on conflict (customer_id) do update set version = excluded.version, ended_at = null
                        where account_block.version < excluded.version
                        """)
                .params(change.customerId().value(), change.version())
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
                        set version = excluded.version,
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
