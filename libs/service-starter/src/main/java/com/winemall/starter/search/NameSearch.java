package com.winemall.starter.search;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A search for parts of names, in a column that stores their [search text][#textOf]. A row matches
/// if it contains each word in either [spelling][SearchText#spellings], so `Müller` and `Mueller`
/// find each other.
public final class NameSearch {

    private final List<String> folded;

    /// The same words, with `ue` for `ü` and so on.
    private final List<String> expanded;

    public NameSearch(String query) {
        var spellings = spellingsOf(query).toList();
        this.folded = wordsOf(spellings.getFirst());
        this.expanded = wordsOf(spellings.getLast());
    }

    /// Leaves out the spaces within a name, because people set them differently.
    public static String textOf(@Nullable String... names) {
        return Arrays.stream(names)
                .filter(Objects::nonNull)
                .flatMap(NameSearch::spellingsOf)
                .map(it -> it.replace(" ", ""))
                .collect(Collectors.joining(" "));
    }

    /// Joins Hangul into syllables again, so that 이수 does not find 이순신.
    private static Stream<String> spellingsOf(String text) {
        return SearchText.spellings(text).stream()
                .map(it -> Normalizer.normalize(it, Normalizer.Form.NFC));
    }

    private static List<String> wordsOf(String spelling) {
        return spelling.isEmpty() ? List.of() : List.of(spelling.split(" ", -1));
    }

    /// Whether the query has only spaces and punctuation. Such a search has no SQL conditions.
    public boolean isEmpty() {
        return folded.isEmpty();
    }

    /// Returns the SQL condition that a search text matches.
    public String matches(String text) {
        return forAllWords(
                " and ", "(strpos(" + text + ", %s) > 0 or strpos(" + text + ", %s) > 0)");
    }

    /// Returns the SQL condition that a GIN index on `suffixes(column)` supports. It finds
    /// candidates, which [#matches] has to recheck.
    public String mayMatch(String column) {
        return "suffixes(%s) @@ (select %s)"
                .formatted(column, forAllWords(" && ", "(containing(%s) || containing(%s))"));
    }

    /// The named parameters of both conditions.
    public Map<String, String[]> parameters() {
        return Map.of(
                "folded", folded.toArray(String[]::new),
                "expanded", expanded.toArray(String[]::new));
    }

    private String forAllWords(String operator, String condition) {
        return IntStream.rangeClosed(1, folded.size())
                .mapToObj(i ->
                        condition.formatted(
                                "(:folded::text[])[" + i + "]", "(:expanded::text[])[" + i + "]"))
                .collect(Collectors.joining(operator));
    }
}
