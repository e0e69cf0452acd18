package com.winemall.spreadsheets;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/// The usual column titles, which `resources/column-titles` lists in a file for each language.
final class ColumnTitles {

    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]");

    /// The titles that a field declares itself come after all that a language lists.
    private static final int DECLARED_RANK = 1_000;

    /// The rank of each title's [#key] within its language, by `import.field`.
    private static final Map<String, Map<String, Integer>> RANKS = load();

    private ColumnTitles() {}

    /// Returns the [#key] of each of a field's titles with its rank, of which 0 is the best.
    static Map<String, Integer> of(ImportLayout layout, ImportField field) {
        var ranks = new LinkedHashMap<>(listed(layout.name() + "." + field.name()));
        ranks.put(key(field.name()), 0);
        for (int i = 0; i < field.titles().size(); i++) {
            ranks.putIfAbsent(key(field.titles().get(i)), DECLARED_RANK + i);
        }
        ranks.remove("");
        return ranks;
    }

    static boolean isStatus(String title) {
        var key = key(title);
        return listed("status.title").containsKey(key)
                || listed("status.word").keySet().stream().anyMatch(key::contains);
    }

    /// Returns a title without case, accents, blanks and punctuation.
    static String key(String title) {
        var withoutAccents = Normalizer.normalize(title, Normalizer.Form.NFKD);
        return PUNCTUATION.matcher(withoutAccents).replaceAll("").toLowerCase(Locale.ROOT);
    }

    private static Map<String, Integer> listed(String name) {
        return RANKS.getOrDefault(name, Map.of());
    }

    private static Map<String, Map<String, Integer>> load() {
        Map<String, Map<String, Integer>> ranks = new HashMap<>();
        var resolver = new PathMatchingResourcePatternResolver(ColumnTitles.class.getClassLoader());
        try {
            for (var language : resolver.getResources("classpath*:column-titles/*.txt")) {
                add(language.getContentAsString(UTF_8), ranks);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ranks;
    }

    private static void add(String language, Map<String, Map<String, Integer>> ranks) {
        Map<String, Integer> counts = new HashMap<>();
        for (var line :
                language.lines().filter(it -> !it.isBlank() && !it.startsWith("#")).toList()) {
            var cells = List.of(line.split(" \\| |, ", -1));
            var name = cells.getFirst();
            for (var title : cells.subList(1, cells.size())) {
                ranks.computeIfAbsent(name, _ -> new LinkedHashMap<>())
                        .merge(key(title), counts.merge(name, 1, Integer::sum), Math::min);
            }
        }
    }
}
