package com.winemall.product.catalogue;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;

/// Reads the files in `resources/terms`. The first lines of each file explain its columns.
final class TermFiles {

    private static final int INDENT = 2;

    private TermFiles() {}

    /// An indented line is under the last line above it that has one indentation less.
    static List<Term> terms(String file) {
        List<Term> terms = new ArrayList<>();
        Map<Integer, String> lastByDepth = new HashMap<>();
        for (var line : lines(file)) {
            int depth = (line.length() - line.stripLeading().length()) / INDENT;
            var term = term(cells(line), lastByDepth.get(depth - 1));
            lastByDepth.put(depth, term.en());
            terms.add(term);
        }
        return terms;
    }

    /// Returns all countries by their ISO 3166 code of two letters.
    static Map<String, Term> countries() {
        Map<String, Term> own = new HashMap<>();
        for (var line : lines("countries")) {
            var cells = cells(line);
            own.put(cells.getFirst(), term(cells.subList(1, cells.size()), null));
        }
        Map<String, Term> countries = new TreeMap<>();
        for (var code : Locale.getISOCountries()) {
            var country = Locale.of("", code);
            var english = country.getDisplayCountry(Locale.ENGLISH);
            var korean = country.getDisplayCountry(Locale.KOREAN);
            var term = own.getOrDefault(code, Term.unlisted(english, korean));
            List<String> others = new ArrayList<>(term.others());
            others.addAll(List.of(english, korean, term.ko() + "산"));
            countries.put(code, new Term(term.en(), term.ko(), List.copyOf(others), null));
        }
        return countries;
    }

    /// Returns the meanings of each abbreviation. Both are folded and have no blanks.
    static Map<String, List<String>> abbreviations() {
        return lines("abbreviations").stream()
                .map(TermFiles::cells)
                .collect(
                        Collectors.toUnmodifiableMap(
                                cells -> SearchText.joined(cells.getFirst()),
                                cells ->
                                        commaSeparated(cells.getLast()).stream()
                                                .map(SearchText::joined)
                                                .toList()));
    }

    static List<String> commaSeparated(String names) {
        return Arrays.stream(names.split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private static Term term(List<String> cells, @Nullable String under) {
        return new Term(
                cells.get(0),
                cells.get(1),
                cells.size() > 2 ? commaSeparated(cells.get(2)) : List.of(),
                under);
    }

    private static List<String> cells(String line) {
        return List.of(line.strip().split(" \\| "));
    }

    private static List<String> lines(String file) {
        try {
            return new ClassPathResource("terms/" + file + ".txt", TermFiles.class.getClassLoader())
                    .getContentAsString(UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
