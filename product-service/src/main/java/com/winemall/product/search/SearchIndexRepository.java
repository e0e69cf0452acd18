package com.winemall.product.search;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.product.wine.Barcode;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.search.SearchText;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds and ranks products by search terms, using the index that [SearchIndexJob] writes (ADR 32).
@Repository
class SearchIndexRepository {

    /// Only this many words are matched loosely. Further words have to occur exactly as typed,
    /// which limits the work for one request.
    private static final int FUZZY_WORDS_MAX = 8;

    /// A partial match needs at least this share of the points of the best partial match.
    private static final double PARTIAL_SHARE_MIN = 0.7;

    private final JdbcClient jdbc;
    private final WordLookup lookup;

    SearchIndexRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
        this.lookup = new WordLookup(jdbc);
    }

    /// Tries the cheaper and stricter ways first.
    ///
    /// @param words the words from [SearchText#words], at least one
    /// @param partial whether to settle for some of the words if no product has all
    /// @param statuses the statuses of the products to look at. An exact match in another status
    ///   must not hide the near ones
    Matches find(List<String> words, boolean partial, String[] statuses) {
        var exact = withAll(words, false, statuses);
        if (!exact.isEmpty()) {
            return new Matches(exact, Matches.Kind.EXACT);
        }
        var split =
                CompoundSplitter.split(
                        words, existingTerms(CompoundSplitter.candidates(words), statuses));
        boolean isCompound = !split.equals(words);
        exact = isCompound ? withAll(split, false, statuses) : exact;
        if (!exact.isEmpty()) {
            return new Matches(exact, Matches.Kind.EXACT);
        }
        var near = withAll(words, true, statuses);
        near = near.isEmpty() && isCompound ? withAll(split, true, statuses) : near;
        if (!near.isEmpty()) {
            return new Matches(near, Matches.Kind.NEAR);
        }
        var some = partial && split.size() > 1 ? withSome(split, statuses) : List.<UUID>of();
        return new Matches(some, some.isEmpty() ? Matches.Kind.EXACT : Matches.Kind.PARTIAL);
    }

    /// Returns the products that have this SKU or barcode. Capitals and leading zeros make no
    /// difference.
    List<UUID> withNumber(String number) {
        return jdbc.sql(
                        """
                        select id from product
                        where ltrim(lower(sku), '0') = ltrim(lower(:number), '0') or ltrim(barcode, '0') = :barcode
                        order by sort_name, id
                        """)
                .param("number", number)
                .param("barcode", Barcode.key(Barcode.read(number).orElse(number)))
                .query(RecordMapper.column(UUID.class))
                .list();
    }

    /// Returns the products whose SKU contains this text, in the order of their SKUs.
    List<UUID> withPartOfSku(String part) {
        return jdbc.sql(
                        "select id from product where strpos(lower(sku), lower(:part)) > 0 order by sku")
                .param("part", part)
                .query(RecordMapper.column(UUID.class))
                .list();
    }

    /// Returns those of the given terms that at least one product in these statuses has.
    Set<String> existingTerms(Collection<String> terms, String[] statuses) {
        if (terms.isEmpty()) {
            return Set.of();
        }
        return Set.copyOf(
                jdbc.sql(
                                """
                                select lookup
                                from unnest(:terms::text[]) lookup
                                cross join lateral (
                                    select from search_term join product on id = product_id
                                    where term = lookup and status = any(:statuses::text[]) limit 1) found
                                """)
                        .param("statuses", statuses)
                        .param("terms", terms.toArray(String[]::new))
                        .query(RecordMapper.column(String.class))
                        .list());
    }

    /// The words are also tried without the blanks between them, so that 사시 카이아 finds 사시카이아.
    private List<UUID> withAll(List<String> words, boolean fuzzy, String[] statuses) {
        var hits = withEach(probesByWord(words, fuzzy, statuses));
        if (words.size() > 1) {
            lookup.amongAll(Probe.ofWhole(String.join("", words), fuzzy))
                    .forEach((id, joined) -> hits.merge(id, joined, Hit::alsoJoined));
        }
        var found = byName(hits, statuses);
        int closest = found.stream().mapToInt(it -> it.getValue().distance()).min().orElse(0);
        return found.stream()
                .filter(it -> it.getValue().distance() == closest)
                .sorted(Map.Entry.comparingByValue(Comparator.comparingInt(Hit::points).reversed()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// The words that are likely to find the fewest products come first: those that no product has
    /// as a term, and then the longer ones.
    private List<List<Probe>> probesByWord(List<String> words, boolean fuzzy, String[] statuses) {
        var existingTerms = existingTerms(words.size() > 1 ? words : List.of(), statuses);
        var fuzzyProbes =
                words.stream()
                        .limit(FUZZY_WORDS_MAX)
                        .sorted(
                                Comparator.<String, Boolean>comparing(existingTerms::contains)
                                        .thenComparing(String::length, Comparator.reverseOrder()))
                        .map(word -> Probe.ofWord(word, fuzzy));
        var others = words.stream().skip(FUZZY_WORDS_MAX).map(word -> List.of(Probe.inside(word)));
        return Stream.concat(fuzzyProbes, others).toList();
    }

    /// Each word is looked for only among the products that have the words before it.
    private Map<UUID, Hit> withEach(List<List<Probe>> words) {
        var hits = lookup.amongAll(words.getFirst());
        for (int i = 1; i < words.size() && !hits.isEmpty(); i++) {
            var next = lookup.among(hits.keySet(), words.get(i));
            hits.keySet().retainAll(next.keySet());
            next.forEach((id, hit) -> hits.merge(id, hit, Hit::and));
        }
        return hits;
    }

    /// A rare word such as 마고 counts for more than a common one such as 샤또.
    private List<UUID> withSome(List<String> words, String[] statuses) {
        Map<UUID, Double> points = new HashMap<>();
        for (var word : words.stream().limit(FUZZY_WORDS_MAX).toList()) {
            var hits = lookup.amongAll(Probe.ofWhole(word, true));
            hits.forEach((id, hit) ->
                    points.merge(id, hit.points() / Math.log(2 + hits.size()), Double::sum));
        }
        var found = byName(points, statuses);
        double best = found.stream().mapToDouble(Map.Entry::getValue).max().orElse(0);
        return found.stream()
                .filter(it -> it.getValue() >= PARTIAL_SHARE_MIN * best)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Returns the entries of the products in these statuses, in the order of their names.
    private <T> List<Map.Entry<UUID, T>> byName(Map<UUID, T> products, String[] statuses) {
        if (products.isEmpty()) {
            return List.of();
        }
        return jdbc.sql(
                        """
                        select id from product
                        where id = any(:ids::uuid[]) and status = any(:statuses::text[])
                        order by sort_name, id
                        """)
                .param("ids", texts(products.keySet(), id -> id))
                .param("statuses", statuses)
                .query((row, _) -> {
                    var id = row.getObject("id", UUID.class);
                    return Map.entry(id, Objects.requireNonNull(products.get(id)));
                })
                .list();
    }
}
