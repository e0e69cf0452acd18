package com.winemall.user.staff;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.time.Clock;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Lists staff members and the audit log of their roles.
@Repository
class StaffRepository {

    private static final String STAFF =
            """
            from user_account
            left join staff_invitation invitation
                on invitation.customer_id = user_account.id and invitation.expires_at > :now
            where user_account.id = any(array(
                select id from user_account where role <> 'CUSTOMER'
                union all
                select customer_id from staff_invitation where expires_at > :now))
            """;

    private final JdbcClient jdbc;
    private final Clock clock;

    StaffRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    PageOf<StaffMember> list(Paging paging) {
        var now = utc(clock.instant());
        var content =
                jdbc.sql(
                                """
                                select user_account.id, user_account.email, user_account.name,
                                       coalesce(invitation.role, user_account.role) as role,
                                       case when invitation.role is null
                                           then 'ACTIVE' else 'INVITED' end as status,
                                       (select true
                                        from two_factor
                                        where customer_id = user_account.id and confirmed) as two_factor
                                """
                                        + STAFF
                                        + """
                                        and (cast(:after as uuid) is null or user_account.id > :after)
                                        order by user_account.id
                                        limit :limit offset :offset
                                        """)
                        .param("now", now)
                        .param("after", paging.after())
                        .param("limit", paging.size())
                        .param("offset", paging.offset())
                        .query(RecordMapper.of(StaffMember.class))
                        .list();
        long total =
                jdbc.sql("select count(*) " + STAFF).param("now", now).query(Long.class).single();
        return PageOf.of(content, paging, total);
    }

    PageOf<RoleChange> roleChanges(Paging paging) {
        var content =
                jdbc.sql(
                                """
                                select change.id, change.customer_id as user_id, user_account.email,
                                       change.old_role as from, change.new_role as to,
                                       change.changed_by, administrator.email as changed_by_email,
                                       change.changed_at as at
                                from role_change change
                                left join user_account on user_account.id = change.customer_id
                                left join user_account administrator
                                    on administrator.id = change.changed_by
                                where cast(:after as uuid) is null or change.id < :after
                                order by change.id desc
                                limit :limit offset :offset
                                """)
                        .param("after", paging.after())
                        .param("limit", paging.size())
                        .param("offset", paging.offset())
                        .query(RecordMapper.of(RoleChange.class))
                        .list();
        long total = jdbc.sql("select count(*) from role_change").query(Long.class).single();
        return PageOf.of(content, paging, total);
    }
}
