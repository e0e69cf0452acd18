package com.winemall.product.vocabulary;

import com.winemall.contracts.Language;
import com.winemall.starter.search.SearchText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The known names of one kind, such as regions. A product keeps what the merchant entered; the
/// list recognises it in any language. The constants are the lists in `resources/messages`;
/// [TermCache] adds the merchant's own terms to them.
public final class TermList {

    /// The relation between a term and its parent.
    enum Nesting {
        /// It is a part or a kind of it, as Pauillac is of Bordeaux.
        PARTS,
        /// It is another name for the same thing, as Shiraz is for Syrah.
        SYNONYMS
    }

    /// The suffixes of place names on labels and price lists: a rank, the kind of protection, or a
    /// remark in brackets.
    private static final Pattern QUALIFIED =
            Pattern.compile(
                    "(?i)(.*\\S) +(\\(.*|(?:(?:grand|premier|1er) cru|classico|superiore|riserva"
                            + "|ao[cp]|doc[ag]?|dop|d\\.o|ig[pt]|ava)\\b.*|do)");

    private static final Pattern SAINT = Pattern.compile("\\bst\\b");

    private static final Comparator<String> SHORTER_FIRST =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    public static final TermList COUNTRIES = countries();
    public static final TermList REGIONS = new TermList(TermFiles.terms("regions"), Nesting.PARTS);
    public static final TermList GRAPES = new TermList(TermFiles.terms("grapes"), Nesting.SYNONYMS);
    static final TermList FOODS = new TermList(TermFiles.terms("foods"), Nesting.PARTS);
    static final TermList CRITICS = new TermList(TermFiles.terms("critics"), Nesting.SYNONYMS);
    public static final TermList LABEL_WORDS =
            new TermList(TermFiles.terms("label-words"), Nesting.SYNONYMS);

    private final List<Term> terms;
    private final Nesting nesting;
    private final Map<String, Term> byName = new HashMap<>();
    private final Map<String, Term> byCode = new HashMap<>();
    private final Map<Term, Term> above = new HashMap<>();

    private TermList(List<Term> terms, Nesting nesting) {
        this.terms = List.copyOf(terms);
        this.nesting = nesting;
        // Main names are added before alternative ones, so that they win. For example, a wine for
        // beef is found by "steak", but Steak also has an entry of its own.
        terms.forEach(term -> term.mainNames().forEach(name -> add(name, term)));
        terms.forEach(term -> term.others().forEach(name -> add(name, term)));
        for (var term : terms) {
            var parent = term.under() == null ? null : find(term.under());
            if (parent != null) {
                above.put(term, parent);
            }
        }
    }

    private void add(String name, Term term) {
        byName.putIfAbsent(key(name), term);
    }

    /// Returns this list with further terms. A term that has the English name of a listed one
    /// replaces it, and keeps its names and its place.
    TermList with(List<Term> further) {
        if (further.isEmpty()) {
            return this;
        }
        Map<String, Term> merged = new LinkedHashMap<>();
        for (var term : Stream.concat(terms.stream(), further.stream()).toList()) {
            merged.merge(key(term.en()), term, Term::replacedBy);
        }
        var list = new TermList(List.copyOf(merged.values()), nesting);
        byCode.forEach((code, term) -> list.byCode.put(code, list.of(term.en())));
        return list;
    }

    public static boolean isSameName(String one, String other) {
        return key(one).equals(key(other));
    }

    /// Returns a text that is equal for all spellings of one name. Korean names are keyed by their
    /// sound, so that 카베르네 and 까베르네 are the same name.
    public static String key(String name) {
        var joined = SAINT.matcher(SearchText.folded(name)).replaceAll("saint").replace(" ", "");
        return PhoneticKey.isKorean(joined) ? PhoneticKey.of(joined) : joined;
    }

    public List<Term> all() {
        return terms;
    }

    /// Returns the term that has exactly this name, in any spelling.
    public @Nullable Term find(String name) {
        return byName.getOrDefault(key(name), byCode.get(name.toUpperCase(Locale.ROOT)));
    }

    /// Returns the terms that an entered name stands for: Chablis for "Chablis Grand Cru", and two
    /// terms for "Syrah/Shiraz". The result is empty if the list does not know the name.
    public List<Term> recognised(String name) {
        var term = find(name);
        if (term != null) {
            return List.of(term);
        }
        var qualified = QUALIFIED.matcher(name);
        if (qualified.matches()) {
            return recognised(qualified.group(1));
        }
        return name.contains("/")
                ? alternatives(name).flatMap(part -> recognised(part).stream()).distinct().toList()
                : List.of();
    }

    /// Translates an entered name. What the list does not know stays as it was entered.
    public Term of(String name) {
        var term = find(name);
        if (term != null) {
            return term;
        }
        if (recognised(name).isEmpty()) {
            return Term.unlisted(_ -> name);
        }
        var qualified = QUALIFIED.matcher(name);
        if (qualified.matches()) {
            var place = of(qualified.group(1));
            var qualifier = qualified.group(2);
            var words = Arrays.stream(qualifier.split(" ")).map(LABEL_WORDS::of).toList();
            return Term.unlisted(language ->
                    place.name().in(language)
                            + " "
                            + (language.equals(Language.ENGLISH)
                                    ? qualifier
                                    : joined(words, language, " ")));
        }
        var parts = alternatives(name).map(this::of).distinct().toList();
        return Term.unlisted(language -> joined(parts, language, "/"));
    }

    /// @param names the comma-separated names, such as a region and a village in it
    public List<Term> ofEach(String names) {
        return TermFiles.commaSeparated(names).stream().map(this::of).toList();
    }

    /// Returns the names by which an entered name is found, in all languages.
    public List<String> names(String name) {
        return Stream.concat(Stream.of(name), recognised(name).stream().flatMap(this::names))
                .distinct()
                .toList();
    }

    /// Returns the names by which an entered name is found less directly: those of the regions
    /// around it, or of its synonyms.
    public List<String> relatedNames(String name) {
        return recognised(name).stream()
                .flatMap(term ->
                        switch (nesting) {
                            case PARTS -> lineage(term).stream();
                            case SYNONYMS -> synonyms(lineage(term).getLast());
                        })
                .flatMap(this::names)
                .distinct()
                .toList();
    }

    /// Returns the choices of a filter that select a wine with this entered name, the nearest
    /// first: a region and those around it, or the usual name of a grape.
    public List<Term> filedUnder(String name) {
        var recognised = recognised(name);
        if (recognised.isEmpty()) {
            return List.of(Term.unlisted(_ -> name));
        }
        return recognised.stream()
                .flatMap(term ->
                        switch (nesting) {
                            case PARTS -> lineage(term).stream();
                            case SYNONYMS -> Stream.of(lineage(term).getLast());
                        })
                .distinct()
                .toList();
    }

    /// Returns the terms that have a name with this prefix, shorter names first.
    ///
    /// @param prefix the folded prefix, without spaces
    public List<Term> beginningWith(String prefix) {
        var keys = PhoneticKey.isKorean(prefix) ? PhoneticKey.prefixKeys(prefix) : List.of(prefix);
        return byName.entrySet().stream()
                .filter(name -> keys.stream().anyMatch(name.getKey()::startsWith))
                .sorted(Map.Entry.comparingByKey(SHORTER_FIRST))
                .map(Map.Entry::getValue)
                .distinct()
                .toList();
    }

    /// Returns the term and all that it is under, the nearest first.
    List<Term> lineage(Term term) {
        List<Term> lineage = new ArrayList<>();
        for (var next = term; next != null && !lineage.contains(next); next = above.get(next)) {
            lineage.add(next);
        }
        return lineage;
    }

    private Stream<Term> synonyms(Term main) {
        return Stream.concat(
                Stream.of(main),
                above.keySet().stream().filter(term -> lineage(term).contains(main)));
    }

    private Stream<String> names(Term term) {
        return Stream.concat(
                term.mainNames(),
                term.others().stream()
                        .flatMap(other ->
                                Stream.concat(Stream.of(other), of(other).mainNames().skip(1))));
    }

    private static Stream<String> alternatives(String name) {
        return Arrays.stream(name.split("/")).map(String::strip).filter(part -> !part.isEmpty());
    }

    private static String joined(List<Term> terms, Language language, String gap) {
        return terms.stream()
                .map(term -> term.name().in(language))
                .collect(Collectors.joining(gap));
    }

    private static TermList countries() {
        var countries = TermFiles.countries();
        var list = new TermList(List.copyOf(countries.values()), Nesting.PARTS);
        // Country codes are accepted as input, but are not search terms, because "de" and "it" are
        // also ordinary words.
        countries.forEach((code, term) -> {
            list.byCode.put(code, term);
            list.byCode.put(Locale.of("", code).getISO3Country(), term);
        });
        return list;
    }
}
