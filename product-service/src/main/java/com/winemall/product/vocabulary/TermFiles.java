package com.winemall.product.vocabulary;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.settings.language.Languages;
import com.winemall.settings.language.Messages;
import com.winemall.starter.search.SearchText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;

/// Reads the built-in terms from `messages/wine-*.properties`, whose first lines explain them.
public final class TermFiles {

    private TermFiles() {}

    /// Returns the terms in the order of the English file. The term `a.b` is under the term `a`.
    static List<Term> terms(String file) {
        var texts = Messages.named("wine-" + file);
        Map<String, Term> terms = new LinkedHashMap<>();
        for (var line : lines("messages/wine-" + file + ".properties")) {
            var key = line.substring(0, line.indexOf('=')).strip();
            var above = terms.get(key.substring(0, Math.max(0, key.lastIndexOf('.'))));
            terms.put(key, term(language -> commaSeparated(texts.get(language, key)), above));
        }
        return List.copyOf(terms.values());
    }

    /// Returns all countries by their ISO 3166 code of two letters.
    static Map<String, Term> countries() {
        var texts = Messages.named("wine-countries");
        Map<String, Term> countries = new TreeMap<>();
        for (var code : Locale.getISOCountries()) {
            countries.put(code, term(language -> namesOfCountry(code, language, texts), null));
        }
        return countries;
    }

    private static List<String> namesOfCountry(String code, Language language, Messages texts) {
        List<String> names = new ArrayList<>();
        if (texts.has(code)) {
            names.addAll(commaSeparated(texts.get(language, code)));
        }
        names.add(Locale.of("", code).getDisplayCountry(language.locale()));
        names.add(texts.get(language, "origin", names.getFirst()));
        return names.stream().distinct().toList();
    }

    /// Returns the meanings of each abbreviation. Both are folded and have no blanks.
    public static Map<String, List<String>> abbreviations() {
        return lines("terms/abbreviations.txt").stream()
                .map(TermFiles::cells)
                .collect(
                        Collectors.toUnmodifiableMap(
                                cells -> SearchText.joined(cells.getFirst()),
                                cells ->
                                        commaSeparated(cells.getLast()).stream()
                                                .map(SearchText::joined)
                                                .toList()));
    }

    public static List<String> commaSeparated(String names) {
        return Arrays.stream(names.split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /// @param names a function that returns the name that is shown in a language, followed by its
    ///   other spellings
    private static Term term(Function<Language, List<String>> names, @Nullable Term above) {
        Map<Language, String> displayNames = new HashMap<>();
        List<String> others = new ArrayList<>();
        for (var language : Languages.all()) {
            var all = names.apply(language);
            displayNames.put(language, all.getFirst());
            others.addAll(all.subList(1, all.size()));
        }
        return new Term(
                new LocalizedText(displayNames),
                others.stream().distinct().toList(),
                above == null ? null : above.en());
    }

    private static List<String> cells(String line) {
        return List.of(line.strip().split(" \\| "));
    }

    private static List<String> lines(String file) {
        try {
            return new ClassPathResource(file, TermFiles.class.getClassLoader())
                    .getContentAsString(UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
