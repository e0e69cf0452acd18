package com.winemall.product.imports.columns;

import com.winemall.product.imports.text.PhraseMatcher;
import com.winemall.product.imports.text.WordLists;
import com.winemall.product.wine.WineType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The type that an appellation, a colour word or a grape suggests.
///
/// @param phrase the deciding phrase, as `appellations.txt` or `types.txt` spells it
record TypeProposal(WineType type, String phrase) {

    /// The prefixes of the keys in `appellations.txt`, the most reliable first.
    private static final List<String> RANKS = List.of("", "GRAPE_", "USUALLY_");

    private static final PhraseMatcher PHRASES = phrases();

    /// A style comes before a colour, so a Champagne Rosé is sparkling.
    ///
    /// @return empty if the texts name no type, contradict each other, or may describe a sweet wine
    ///   or another drink
    static Optional<TypeProposal> of(Stream<String> texts) {
        Map<String, String> found = new HashMap<>();
        texts.forEach(text -> PHRASES.phrasesIn(text).forEach(found::putIfAbsent));
        var words = new TypeWords(found.keySet());
        if (words.namesOtherGoods() || (words.isUnclear() && !words.namesStyle())) {
            return Optional.empty();
        }
        return RANKS.stream()
                .map(rank ->
                        WineType.wines().stream()
                                .filter(it ->
                                        !words.namesStyle() || !TypeWords.COLOURS.contains(it))
                                .flatMap(it ->
                                        Stream.ofNullable(found.get(rank + it))
                                                .map(phrase -> new TypeProposal(it, phrase)))
                                .toList())
                .filter(it -> !it.isEmpty())
                .findFirst()
                .filter(it -> it.size() == 1)
                .map(List::getFirst);
    }

    private static PhraseMatcher phrases() {
        var lists = WordLists.read("appellations");
        var neutral = List.copyOf(lists.getOrDefault("NEUTRAL", List.of()));
        WordLists.read("types")
                .forEach((key, words) -> {
                    words.removeAll(neutral);
                    lists.computeIfAbsent(key, _ -> new ArrayList<>()).addAll(words);
                });
        return new PhraseMatcher(lists);
    }
}
