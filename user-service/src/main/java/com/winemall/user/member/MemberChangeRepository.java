package com.winemall.user.member;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import java.time.Clock;
import java.util.Collection;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table `member_change`, and the versions of members.
@Repository
public class MemberChangeRepository {

    private final JdbcClient jdbc;
    private final Clock clock;

    MemberChangeRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Notes that an event about each of these members is published now.
    void note(Collection<CustomerId> members) {
        jdbc.sql(
                        """
                        insert into member_change (id, changed_at)
                        select distinct id, :now from unnest(:ids::uuid[]) as changed (id)
                        order by id
                        on conflict (id) do update set changed_at = excluded.changed_at
                        """)
                .param("ids", texts(members, id -> id))
                .param("now", utc(clock.instant()))
                .update();
    }

    /// Gives the member a version that is newer than both its own and this one. The transaction
    /// must not have loaded the member yet.
    public void raiseVersionAbove(CustomerId member, long version) {
        jdbc.sql("update member set version = greatest(version, :version) + 1 where id = :id")
                .param("id", member.value())
                .param("version", version)
                .update();
    }
}
