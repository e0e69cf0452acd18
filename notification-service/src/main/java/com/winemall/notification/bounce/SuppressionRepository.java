package com.winemall.notification.bounce;

import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Lists and lifts the suppressions that [FeedbackHandler] adds.
@Repository
class SuppressionRepository {

    private static final String SELECT =
            """
            select id, address, cause, detail, email_id as notification_id, since, lifted_at, lifted_by, lifted_reason
            from email_suppression
            """;
    private static final String FILTER =
            """
            where (:address::text is null or address = lower(:address))
              and (:inForce::boolean is null or (lifted_at is null) = :inForce)
            """;

    private final JdbcClient jdbc;
    private final Clock clock;

    SuppressionRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    PageOf<Suppression> list(@Nullable String address, @Nullable Boolean inForce, Paging paging) {
        var content =
                jdbc.sql(
                                SELECT
                                        + FILTER
                                        + """
                                        and (:after::uuid is null or id < :after::uuid)
                                        order by id desc limit :size offset :offset
                                        """)
                        .param("after", paging.after())
                        .param("address", address)
                        .param("inForce", inForce)
                        .param("size", paging.size())
                        .param("offset", paging.offset())
                        .query(RecordMapper.of(Suppression.class))
                        .list();
        long total =
                jdbc.sql(paging.countQuery("from email_suppression " + FILTER))
                        .param("address", address)
                        .param("inForce", inForce)
                        .query(Long.class)
                        .single();
        return PageOf.of(content, paging, total);
    }

    Optional<Suppression> find(UUID id) {
        return jdbc.sql(SELECT + "where id = :id")
                .param("id", id)
                .query(RecordMapper.of(Suppression.class))
                .optional();
    }

    /// Returns the customers who have the suppressed address.
    List<UUID> customerIdsOf(UUID id) {
        return jdbc.sql(
                        """
                        select c.id from email_suppression s join customer c on lower(c.email) = s.address
                        where s.id = :id
                        """)
                .param("id", id)
                .query(RecordMapper.column(UUID.class))
                .list();
    }

    /// @return false if the suppression is unknown or already lifted
    boolean lift(UUID id, String by, String reason) {
        return jdbc.sql(
                                """
                                update email_suppression
                                set lifted_at = :now, lifted_by = :by, lifted_reason = :reason
                                where id = :id and lifted_at is null
                                """)
                        .param("id", id)
                        .param("now", utc(clock.instant()))
                        .param("by", by)
                        .param("reason", reason)
                        .update()
                > 0;
    }
}
