package com.winemall.product.imports.text;

import com.winemall.product.vocabulary.Term;
import com.winemall.product.vocabulary.TermList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares regions, and infers the country from a region or from a word such as `French`.
public final class Places {

    private static final Map<String, List<String>> BY_COUNTRY = byCountry();
    private static final PhraseMatcher PHRASES = new PhraseMatcher(BY_COUNTRY);
    private static final PhraseMatcher REGIONS =
            new PhraseMatcher(
                    TermList.REGIONS.all().stream()
                            .map(Term::en)
                            .distinct()
                            .collect(Collectors.toMap(it -> it, TermList.REGIONS::names)));

    private Places() {}

    public static Stream<String> names() {
        return BY_COUNTRY.values().stream().flatMap(List::stream);
    }

    /// Returns the English name of the country, if all places in the text lie in the same one.
    public static Optional<String> countryIn(String text) {
        var countries =
                PHRASES.in(text).stream().filter(it -> !it.equals(PhraseMatcher.UNKNOWN)).toList();
        return countries.size() == 1 ? Optional.of(countries.getFirst()) : Optional.empty();
    }

    public static boolean isPlace(String text) {
        return !PHRASES.in(text).contains(PhraseMatcher.UNKNOWN) && countryIn(text).isPresent();
    }

    /// Whether both name the same place, or one is empty. `Burgundy, Volnay` is the same place as
    /// `Volnay`, but `Burgundy` is not.
    public static boolean agree(String one, String other) {
        return one.isEmpty() || other.isEmpty() || (contains(one, other) && contains(other, one));
    }

    private static boolean contains(String outer, String inner) {
        return parts(inner).containsAll(parts(outer))
                || REGIONS.in(inner).stream()
                        .filter(it -> !it.equals(PhraseMatcher.UNKNOWN))
                        .flatMap(it -> TermList.REGIONS.filedUnder(it).stream())
                        .map(Term::en)
                        .toList()
                        .containsAll(REGIONS.in(outer));
    }

    private static List<String> parts(String region) {
        return WordParser.list(region).stream().map(TermList::key).toList();
    }

    private static Map<String, List<String>> byCountry() {
        var places = WordLists.read("places");
        for (var region : TermList.REGIONS.all()) {
            var largest = TermList.REGIONS.filedUnder(region.en()).getLast().en();
            places.values().stream()
                    .filter(it -> it.contains(largest))
                    .forEach(it -> it.addAll(TermList.REGIONS.names(region.en())));
        }
        places.forEach((country, names) -> names.addAll(TermList.COUNTRIES.names(country)));
        return places;
    }
}
