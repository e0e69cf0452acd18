package com.winemall.user.domain;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import java.time.Clock;
import java.util.Collection;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `user_change`, and the versions of users.
@Repository
public class UserChangeRepository {

    private final JdbcClient jdbc;
    private final Clock clock;

    UserChangeRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Records that an event about each of these users is published now.
    void record(Collection<CustomerId> users) {
        jdbc.sql(
                        """
                        insert into user_change (id, changed_at)
                        select distinct id, :now from unnest(:ids::uuid[]) as changed (id)
                        order by id
                        on conflict (id) do update set changed_at = excluded.changed_at
                        """)
                .param("ids", texts(users, id -> id))
                .param("now", utc(clock.instant()))
                .update();
    }

    /// Gives the user a version that is newer than both its own and this one. The transaction must
    /// not have loaded the user yet.
    public void raiseVersionAbove(CustomerId user, long version) {
        jdbc.sql("update user_account set version = greatest(version, :version) + 1 where id = :id")
                .param("id", user.value())
                .param("version", version)
                .update();
    }
}
