package com.winemall.product.search;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Finds the products that have one word, by all [Probe]s for that word.
final class WordLookup {

    private final JdbcClient jdbc;

    WordLookup(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Map<UUID, Hit> amongAll(List<Probe> probes) {
        return query(probes, null);
    }

    /// Reading a product's texts costs more than reading its terms, and gives fewer points. It is
    /// therefore left out for the candidates that have a term as it was typed.
    Map<UUID, Hit> among(Set<UUID> candidates, List<Probe> probes) {
        var hits = query(probes.stream().filter(probe -> !probe.readsTexts()).toList(), candidates);
        var open =
                candidates.stream()
                        .filter(id -> !hits.containsKey(id) || !hits.get(id).isAsTyped())
                        .toList();
        if (!open.isEmpty()) {
            query(probes.stream().filter(Probe::readsTexts).toList(), open)
                    .forEach((id, hit) -> hits.merge(id, hit, Hit::or));
        }
        return hits;
    }

    /// Each probe has a `select` of its own, so that PostgreSQL can use the right index for it.
    private Map<UUID, Hit> query(List<Probe> probes, @Nullable Collection<UUID> candidates) {
        Map<UUID, Hit> hits = new HashMap<>();
        if (probes.isEmpty()) {
            return hits;
        }
        List<String> selects = new ArrayList<>();
        Map<String, Object> parameters = new HashMap<>();
        for (var probe : probes) {
            var name = "probe" + selects.size();
            parameters.put(name, argument(probe));
            selects.add(
                    "select %d, %s"
                            .formatted(probe.closeness().distance(), source(probe))
                            .replace("?", ":" + name));
        }
        var sql =
                "select distance, id, points from (%s) hit (distance, id, points)"
                        .formatted(String.join(" union all ", selects));
        if (candidates != null) {
            sql += " where id in (select unnest(:candidates::uuid[]))";
            parameters.put("candidates", texts(candidates, id -> id));
        }
        RowCallbackHandler collect =
                row ->
                        hits.merge(
                                row.getObject("id", UUID.class),
                                new Hit(row.getInt("distance"), row.getInt("points")),
                                Hit::or);
        jdbc.sql(sql).params(parameters).query(collect);
        return hits;
    }

    private static String argument(Probe probe) {
        var escaped = probe.text().replaceAll("[\\\\%_]", "\\\\$0");
        return switch (probe.comparison()) {
            case EQUAL, FUZZY -> probe.text();
            case PREFIX -> escaped + "%";
            case INSIDE -> "%" + escaped + "%";
            case DESCRIPTION -> "% " + escaped + "%";
        };
    }

    private static String source(Probe probe) {
        var terms = "product_id, %d + weight from search_term".formatted(probe.points());
        var products = "id, %d from product".formatted(probe.points());
        return switch (probe.comparison()) {
            case EQUAL -> terms + " where term = ?";
            case PREFIX -> terms + " where term like ?";
            case INSIDE -> products + " where search_text like ?";
            case DESCRIPTION -> products + " where search_description like ?";
            case FUZZY ->
                    """
                    product_id, %d + weight - 8 * (levenshtein(term, ?) - 1)
                    from search_term where term = any((select terms_near(?, %d))::text[])
                    """
                            .formatted(probe.points(), probe.editsMax());
        };
    }
}
