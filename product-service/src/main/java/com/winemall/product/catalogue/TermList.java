package com.winemall.product.catalogue;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;

/// A list in `resources/terms`. A product keeps what the merchant entered; the list recognises it
/// in either language.
final class TermList {

    static final TermList COUNTRIES = countries();
    static final TermList REGIONS = read("regions");
    static final TermList GRAPES = read("grapes");
    static final TermList LABEL_WORDS = read("label-words");

    private static final Comparator<String> SHORTER_FIRST =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    private final List<Term> terms;
    private final Map<String, Term> byName = new HashMap<>();
    private final Map<String, Term> byCode = new HashMap<>();

    private TermList(List<Term> terms) {
        this.terms = terms;
        // Main names are added before alternative ones, so that they win. For example, Syrah is
        // another name of Shiraz, but also has an entry of its own.
        terms.forEach(term -> List.of(term.en(), term.ko()).forEach(name -> add(name, term)));
        terms.forEach(term -> term.others().forEach(name -> add(name, term)));
    }

    private void add(String name, Term term) {
        byName.putIfAbsent(key(name), term);
    }

    /// Korean names are keyed by their sound, so that 카베르네 and 까베르네 are the same name.
    private static String key(String name) {
        var joined = SearchText.joined(name);
        return Sound.isKorean(joined) ? Sound.of(joined) : joined;
    }

    List<Term> all() {
        return terms;
    }

    /// Returns the term with this name. A name that is not listed is used unchanged in both
    /// languages.
    Term of(String name) {
        var term = find(name);
        return term == null ? Term.unlisted(name) : term;
    }

    /// @param names with commas between them, such as a region and a village in it
    List<Term> ofEach(String names) {
        return commaSeparated(names).stream().map(this::of).toList();
    }

    @Nullable Term find(String name) {
        return byName.getOrDefault(key(name), byCode.get(name.toUpperCase(Locale.ROOT)));
    }

    /// Returns the terms that have a name with this prefix, shorter names first.
    ///
    /// @param begun folded, without blanks
    List<Term> beginningWith(String begun) {
        var keys = Sound.isKorean(begun) ? Probe.soundsBegun(begun) : List.of(begun);
        return byName.entrySet().stream()
                .filter(name -> keys.stream().anyMatch(name.getKey()::startsWith))
                .sorted(Map.Entry.comparingByKey(SHORTER_FIRST))
                .map(Map.Entry::getValue)
                .distinct()
                .toList();
    }

    /// All names of a term, each in both languages.
    List<String> names(Term term) {
        List<String> names = new ArrayList<>(List.of(term.en(), term.ko()));
        term.others().forEach(other -> names.addAll(List.of(other, of(other).ko())));
        return names.stream().distinct().toList();
    }

    private static TermList read(String list) {
        return new TermList(lines(list).map(TermList::term).toList());
    }

    private static TermList countries() {
        Map<String, Term> own = new HashMap<>();
        lines("countries")
                .forEach(cells -> own.put(cells.getFirst(), term(cells.subList(1, cells.size()))));
        Map<String, Term> countries = new TreeMap<>();
        for (var code : Locale.getISOCountries()) {
            var country = Locale.of("", code);
            var english = country.getDisplayCountry(Locale.ENGLISH);
            var korean = country.getDisplayCountry(Locale.KOREAN);
            var term = own.getOrDefault(code, new Term(english, korean, List.of()));
            List<String> others = new ArrayList<>(term.others());
            others.addAll(List.of(english, korean, term.ko() + "산"));
            countries.put(code, new Term(term.en(), term.ko(), List.copyOf(others)));
        }
        var list = new TermList(List.copyOf(countries.values()));
        // Country codes are accepted as input, but are not search terms, because "de" and "it" are
        // also ordinary words.
        countries.forEach((code, term) -> {
            list.byCode.put(code, term);
            list.byCode.put(Locale.of("", code).getISO3Country(), term);
        });
        return list;
    }

    private static Term term(List<String> cells) {
        return new Term(
                cells.get(0),
                cells.get(1),
                cells.size() > 2 ? commaSeparated(cells.get(2)) : List.of());
    }

    private static List<String> commaSeparated(String names) {
        return Arrays.stream(names.split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private static Stream<List<String>> lines(String list) {
        try {
            return new ClassPathResource("terms/" + list + ".txt", TermList.class.getClassLoader())
                    .getContentAsString(UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> List.of(line.split(" \\| ")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
