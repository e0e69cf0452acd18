package com.winemall.user.guest;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.user.domain.EmailAddress;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Queries of the guests in `user_account`.
@Repository
class GuestRepository {

    private final JdbcClient jdbc;

    GuestRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the guests who have exactly this address, ignoring case, and the unconfirmed
    /// accounts that share it.
    List<CustomerId> withEmail(EmailAddress email) {
        return jdbc.sql(
                        """
                        select id from user_account
                        where guest and lower(email collate "C") = :key or shared_email_key = :key
                        """)
                .param("key", email.key())
                .query(RecordMapper.column(CustomerId.class))
                .list();
    }

    /// Returns guests who have neither been created nor been seen with orders since this time.
    Set<UUID> uncheckedSince(Instant time, int max) {
        return jdbc.sql(
                        """
                        select id from user_account
                        where guest and coalesce(orders_seen_at, created_at) <= :time
                        order by coalesce(orders_seen_at, created_at)
                        limit :max
                        """)
                .param("time", utc(time))
                .param("max", max)
                .query(RecordMapper.column(UUID.class))
                .set();
    }

    /// Also marks unconfirmed accounts, because they can become guests. Locks in ID order.
    void markFirstOrders(List<CustomerId> customers, Instant now) {
        jdbc.sql(
                        """
                        update user_account set orders_seen_at = :now
                        where id = any(array(select id from user_account
                                             where id = any(:ids::uuid[])
                                               and not email_confirmed and orders_seen_at is null
                                             order by id
                                             for no key update))
                        """)
                .param("now", utc(now))
                .param("ids", texts(customers, CustomerId::value))
                .update();
    }

    void markOrdersSeen(UUID id, Instant now) {
        jdbc.sql("update user_account set orders_seen_at = :now where id = :id")
                .param("now", utc(now))
                .param("id", id)
                .update();
    }
}
