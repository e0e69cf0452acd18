package com.winemall.product.catalogue;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/// A product's country, region, grapes, foods and critics as the [TermList]s name them.
record Localized(Names en, Names ko) {

    static Localized of(
            TermLists lists,
            String country,
            String region,
            List<String> grapes,
            List<String> pairings,
            List<Score> scores) {
        var listedCountry = lists.of(TermKind.COUNTRY).of(country);
        var regions = lists.of(TermKind.REGION).ofEach(region);
        var listedGrapes = grapes.stream().map(lists.of(TermKind.GRAPE)::of).toList();
        var foods = pairings.stream().map(lists.of(TermKind.FOOD)::of).toList();
        var critics =
                scores.stream().map(Score::critic).map(lists.of(TermKind.CRITIC)::of).toList();
        Function<Function<Term, String>, Names> in =
                language ->
                        new Names(
                                language.apply(listedCountry),
                                regions.stream().map(language).collect(Collectors.joining(", ")),
                                listedGrapes.stream().map(language).toList(),
                                foods.stream().map(language).toList(),
                                critics.stream().map(language).toList());
        return new Localized(in.apply(Term::en), in.apply(Term::ko));
    }

    /// @param critics one for each of the product's scores, in their order
    record Names(
            String country,
            String region,
            List<String> grapes,
            List<String> pairings,
            List<String> critics) {}
}
