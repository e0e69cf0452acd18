package com.winemall.product.wine;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.winemall.contracts.Language;
import com.winemall.product.vocabulary.Named;
import com.winemall.product.vocabulary.Term;
import com.winemall.product.vocabulary.TermKind;
import com.winemall.product.vocabulary.TermLists;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The translations of a product's country, region, grapes, food pairings and critics.
///
/// @param en the names in English
/// @param ko the names in Korean
/// @param further the names in additional languages, by language code
public record Localized(Names en, Names ko, @JsonIgnore Map<String, Names> further) {

    public static Localized of(TermLists lists, Wine wine) {
        var country = lists.of(TermKind.COUNTRY).of(wine.country());
        var regions = lists.of(TermKind.REGION).ofEach(wine.region());
        var grapes = wine.grapes().stream().map(lists.of(TermKind.GRAPE)::of).toList();
        var foods = wine.pairings().stream().map(lists.of(TermKind.FOOD)::of).toList();
        var critics =
                wine.scores().stream()
                        .map(Score::critic)
                        .map(lists.of(TermKind.CRITIC)::of)
                        .toList();
        Function<Language, Names> in =
                language ->
                        new Names(
                                country.name().in(language),
                                String.join(", ", names(regions, language)),
                                names(grapes, language),
                                names(foods, language),
                                names(critics, language));
        return new Localized(
                in.apply(Language.ENGLISH),
                in.apply(Language.KOREAN),
                Named.inFurtherLanguages(in));
    }

    @JsonAnyGetter
    Map<String, Names> inFurtherLanguages() {
        return further;
    }

    private static List<String> names(List<Term> terms, Language language) {
        return terms.stream().map(term -> term.name().in(language)).toList();
    }

    /// A product's terms in one language.
    ///
    /// @param country the country name
    /// @param region the region name
    /// @param grapes the grape varieties
    /// @param pairings the food pairings
    /// @param critics the critic of each score, in the order of `scores`
    public record Names(
            String country,
            String region,
            List<String> grapes,
            List<String> pairings,
            List<String> critics) {}
}
