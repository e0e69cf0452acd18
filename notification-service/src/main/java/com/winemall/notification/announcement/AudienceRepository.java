package com.winemall.notification.announcement;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds the customers who get an announcement: those of its group who have agreed to marketing.
/// `EmailClaimRepository` checks the consent again when each email is sent.
///
/// A group is given by its id. Null stands for all customers.
@Repository
class AudienceRepository {

    private static final String IN_GROUP =
            "not deleted and (:group::uuid is null or :group::uuid = any(groups))";

    private static final String IS_ELIGIBLE =
            """
            marketing_consent_at is not null
            and not exists (select from email_suppression
                            where address = lower(email) and lifted_at is null)
            """;

    private final JdbcClient jdbc;

    AudienceRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the next customers in the order of their ids.
    ///
    /// @param after the keyset cursor, or null for the first page
    List<CustomerId> next(@Nullable UUID group, @Nullable UUID after, int max) {
        return jdbc.sql(
                        """
                        select id from customer
                        where id > coalesce(:after::uuid, '00000000-0000-0000-0000-000000000000')
                          and %s and %s
                        order by id
                        limit :max
                        """
                                .formatted(IN_GROUP, IS_ELIGIBLE))
                .param("group", group)
                .param("after", after)
                .param("max", max)
                .query(RecordMapper.column(CustomerId.class))
                .list();
    }

    Size size(@Nullable UUID group) {
        return jdbc.sql(
                        """
                        select count(*) filter (where eligible) as recipients,
                               count(*) filter (where not eligible) as skipped
                        from (select %s as eligible from customer where %s) as members
                        """
                                .formatted(IS_ELIGIBLE, IN_GROUP))
                .param("group", group)
                .query(Size.class)
                .single();
    }

    record Size(int recipients, int skipped) {}
}
