package com.winemall.product.imports;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.contracts.ProductId;
import com.winemall.product.imports.plan.ImportStep;
import com.winemall.product.imports.plan.IncompleteWine;
import com.winemall.product.imports.plan.PlannedRow;
import com.winemall.product.imports.plan.PlannedRow.Outcome;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Stores the [IncompleteWine]s.
@Repository
class IncompleteWineRepository {

    private final JdbcClient jdbc;
    private final JsonMapper json;

    IncompleteWineRepository(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /// Adds the drafts of a list, and deletes the earlier drafts of its wines, so that the same or
    /// a corrected file leaves none twice.
    ///
    /// @param ofRows the addresses of the photos that the list names
    /// @return those addresses, and the ones of the drafts that the list completes
    Map<ProductId, List<String>> replace(
            UUID importId, List<PlannedRow> planned, Map<ProductId, List<String>> ofRows) {
        var byName =
                planned.stream()
                        .filter(it -> it.outcome() != Outcome.SKIPPED)
                        .collect(Collectors.groupingBy(it -> it.after("name")));
        var ids =
                planned.stream()
                        .flatMap(it -> Stream.ofNullable(it.step()))
                        .map(ImportStep::id)
                        .collect(Collectors.toSet());
        var photos = new LinkedHashMap<>(ofRows);
        List<ProductId> ended = new ArrayList<>();
        for (var draft : all()) {
            var id = draft.step().id();
            if (ids.contains(id) && !draft.photos().isEmpty()) {
                photos.putIfAbsent(id, draft.photos());
            }
            if (ids.contains(id)
                    || byName.getOrDefault(draft.cell("name"), List.of()).stream()
                            .anyMatch(draft::isReplacedBy)) {
                ended.add(id);
            }
        }
        delete(ended);
        save(
                planned.stream()
                        .filter(it -> it.outcome() == Outcome.INCOMPLETE)
                        .map(it -> {
                            var step = Objects.requireNonNull(it.step());
                            return new IncompleteWine(
                                    importId,
                                    step,
                                    it.remarks(),
                                    photos.getOrDefault(step.id(), List.of()));
                        })
                        .toList());
        return photos;
    }

    void save(List<IncompleteWine> drafts) {
        jdbc.sql(
                        """
                        insert into product_import_draft (id, import_id, step, remarks, photos)
                        select id, nullif(import_id, '')::uuid, step, remarks, photos
                        from unnest(:ids::uuid[], :imports::text[], :steps::jsonb[], :remarks::jsonb[],
                                    :photos::jsonb[])
                             as draft (id, import_id, step, remarks, photos)
                        on conflict (id) do update set step = excluded.step, remarks = excluded.remarks
                        """)
                .param("ids", texts(drafts, it -> it.step().id()))
                .param("imports", texts(drafts, it -> Objects.toString(it.importId(), "")))
                .param("steps", texts(drafts, it -> json.writeValueAsString(it.step())))
                .param("photos", texts(drafts, it -> json.writeValueAsString(it.photos())))
                .param("remarks", texts(drafts, it -> json.writeValueAsString(it.remarks())))
                .update();
    }

    List<IncompleteWine> all() {
        return first(Integer.MAX_VALUE);
    }

    /// Returns the drafts in the order of their files.
    List<IncompleteWine> first(int max) {
        return read("order by import_id, (step -> 'row')::integer, id limit ?", max);
    }

    List<IncompleteWine> lock(List<ProductId> ids) {
        return read(
                "where id = any(?::uuid[]) order by id for update", texts(ids, ProductId::value));
    }

    int count() {
        return jdbc.sql("select count(*) from product_import_draft").query(Integer.class).single();
    }

    void delete(Collection<ProductId> ids) {
        jdbc.sql("delete from product_import_draft where id = any(:ids::uuid[])")
                .param("ids", texts(ids, ProductId::value))
                .update();
    }

    void deleteOf(UUID importId) {
        jdbc.sql("delete from product_import_draft where import_id = ?").param(importId).update();
    }

    private List<IncompleteWine> read(String clauses, Object parameter) {
        return jdbc.sql(
                        "select import_id, step, remarks, photos from product_import_draft "
                                + clauses)
                .param(parameter)
                .query(RecordMapper.of(IncompleteWine.class))
                .list();
    }
}
