package com.winemall.product.discounts;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.starter.database.jdbc.SqlTable;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

@Repository
class MixedCaseRepository {

    private static final SqlTable<MixedCase> TABLE =
            SqlTable.of("mixed_case", "id", MixedCase.class);
    private static final String NEWEST_FIRST = " order by created_at desc, id desc";

    private final JdbcClient jdbc;

    MixedCaseRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Adds the case, or replaces the one with its ID.
    void save(MixedCase mixed, Instant now) {
        if (TABLE.update(jdbc, List.of(mixed)) == 0) {
            TABLE.derive("created_at", "timestamptz", _ -> now).insert(jdbc, List.of(mixed));
        }
    }

    Optional<MixedCase> find(UUID id) {
        return jdbc.sql(TABLE.select() + "where id = :id").param("id", id).query(TABLE).optional();
    }

    List<MixedCase> notArchived() {
        return jdbc.sql(TABLE.select() + "where not archived" + NEWEST_FIRST).query(TABLE).list();
    }

    /// Leaves out unknown IDs, and needs no query if there are no IDs.
    Map<UUID, MixedCase> notArchived(List<UUID> ids) {
        if (ids.isEmpty()) {
            return Map.of();
        }
        var found =
                jdbc.sql(TABLE.select() + "where id = any(:ids::uuid[]) and not archived")
                        .param("ids", texts(ids, id -> id))
                        .query(TABLE)
                        .list();
        return found.stream().collect(Collectors.toMap(MixedCase::id, it -> it));
    }

    PageOf<MixedCase> page(Paging paging) {
        var cases =
                jdbc.sql(TABLE.select() + NEWEST_FIRST + " limit :size offset :offset")
                        .param("size", paging.size())
                        .param("offset", paging.offset())
                        .query(TABLE)
                        .list();
        return PageOf.of(
                cases,
                paging,
                () -> jdbc.sql(paging.countQuery("from mixed_case")).query(Long.class).single());
    }
}
