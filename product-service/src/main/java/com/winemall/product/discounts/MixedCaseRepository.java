package com.winemall.product.discounts;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.PriceTerms.Part;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

@Repository
class MixedCaseRepository {

    private static final String CASES =
            "select id, name, description, picture, price, parts, archived from mixed_case ";
    private static final String NEWEST_FIRST = " order by created_at desc, id desc";
    private static final JsonMapper JSON = JsonMapper.shared();

    private final JdbcClient jdbc;

    MixedCaseRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Adds the case, or replaces the one with its ID.
    void save(MixedCase mixed, Instant now) {
        jdbc.sql(
                        """
                        insert into mixed_case (id, name, description, picture, price, parts, archived, created_at)
                        values (:id, :name::jsonb, :description::jsonb, :picture, :price, :parts::jsonb, :archived, :now)
                        on conflict (id) do update
                        set name = excluded.name, description = excluded.description, picture = excluded.picture,
                            price = excluded.price, parts = excluded.parts, archived = excluded.archived
                        """)
                .param("id", mixed.id())
                .param("name", JSON.writeValueAsString(mixed.name()))
                .param(
                        "description",
                        mixed.description() == null
                                ? null
                                : JSON.writeValueAsString(mixed.description()))
                .param("picture", mixed.picture())
                .param("price", mixed.price())
                .param("parts", JSON.writeValueAsString(mixed.parts()))
                .param("archived", mixed.archived())
                .param("now", utc(now))
                .update();
    }

    Optional<MixedCase> find(UUID id) {
        return jdbc.sql(CASES + "where id = :id")
                .param("id", id)
                .query((row, _) -> mixedCase(row))
                .optional();
    }

    List<MixedCase> notArchived() {
        return jdbc.sql(CASES + "where not archived" + NEWEST_FIRST)
                .query((row, _) -> mixedCase(row))
                .list();
    }

    /// Leaves out unknown IDs, and needs no query if there are no IDs.
    Map<UUID, MixedCase> notArchived(List<UUID> ids) {
        if (ids.isEmpty()) {
            return Map.of();
        }
        var found =
                jdbc.sql(CASES + "where id = any(:ids::uuid[]) and not archived")
                        .param("ids", texts(ids, id -> id))
                        .query((row, _) -> mixedCase(row))
                        .list();
        return found.stream().collect(Collectors.toMap(MixedCase::id, it -> it));
    }

    PageOf<MixedCase> page(Paging paging) {
        var cases =
                jdbc.sql(CASES + NEWEST_FIRST + " limit :size offset :offset")
                        .param("size", paging.size())
                        .param("offset", paging.offset())
                        .query((row, _) -> mixedCase(row))
                        .list();
        return PageOf.of(
                cases,
                paging,
                () -> jdbc.sql(paging.countQuery("from mixed_case")).query(Long.class).single());
    }

    private static MixedCase mixedCase(ResultSet row) throws SQLException {
        var description = row.getString("description");
        return new MixedCase(
                row.getObject("id", UUID.class),
                JSON.readValue(row.getString("name"), LocalizedText.class),
                description == null ? null : JSON.readValue(description, LocalizedText.class),
                row.getString("picture"),
                row.getLong("price"),
                List.of(JSON.readValue(row.getString("parts"), Part[].class)),
                row.getBoolean("archived"));
    }
}
