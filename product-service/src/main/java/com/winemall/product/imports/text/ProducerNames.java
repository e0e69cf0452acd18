package com.winemall.product.imports.text;

import com.winemall.starter.search.SearchText;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Keeps a wine's title from naming its producer twice. The title leaves out the words that the
/// name shares with the producer, but only if both spell them alike.
public final class ProducerNames {

    private static final Pattern WITH_ADDITION = Pattern.compile("(.+?)(?:, | - | \\()(.+?)\\)?");

    /// A longer name or producer is rejected anyway.
    private static final int LENGTH_MAX = 200;

    /// Shorter words are mostly articles, which two names share by chance.
    private static final int SIGNIFICANT_WORD_MIN = 4;

    private static final List<String> KINDS_OF_HOUSE =
            WordLists.read("houses").getOrDefault("HOUSE", List.of());

    private ProducerNames() {}

    /// Moves a place from `Exemple, Jura` to the region, and respells `Haut-Merle` beside `Château
    /// Haut Merle`.
    ///
    /// @return whether the name or the producer has changed
    public static boolean align(Map<String, String> cells) {
        var name = cells.getOrDefault("name", "");
        var producer = cells.getOrDefault("producer", "");
        if (name.isEmpty()
                || producer.isEmpty()
                || name.length() > LENGTH_MAX
                || producer.length() > LENGTH_MAX) {
            return false;
        }
        var parts = WITH_ADDITION.matcher(producer);
        if (parts.matches() && !SearchText.joined(name).contains(SearchText.joined(producer))) {
            boolean isPlace = Places.isPlace(parts.group(2));
            if (isPlace && WordParser.wholeCountry(parts.group(2)).isEmpty()) {
                cells.putIfAbsent("region", parts.group(2));
            }
            if (isPlace
                    || (SearchText.folded(name) + " ")
                            .startsWith(SearchText.folded(parts.group(1)) + " ")) {
                producer = parts.group(1);
            }
        }
        var respelled = respelled(List.of(name.split(" ")), List.of(producer.split(" ")));
        boolean hasChanged = !respelled.equals(name) || !producer.equals(cells.get("producer"));
        cells.put("producer", producer);
        cells.put("name", respelled);
        return hasChanged;
    }

    /// Whether the title would still repeat a word of the producer, as that of `Maison Merle` and
    /// `Grand Merle Noir` does. Only the merchant knows which of the two to shorten.
    public static boolean isRepeated(String name, String producer) {
        if (name.length() > LENGTH_MAX || producer.length() > LENGTH_MAX) {
            return false;
        }
        var ofName = SearchText.words(name);
        var ofProducer = SearchText.words(producer);
        boolean isMerged =
                IntStream.range(0, ofProducer.size())
                        .anyMatch(skipped -> {
                            var shared = ofProducer.subList(skipped, ofProducer.size());
                            int at = Collections.indexOfSubList(ofName, shared);
                            return skipped == 0 ? at >= 0 : at == 0;
                        });
        return !isMerged
                && ofProducer.stream()
                        .filter(it -> it.length() >= SIGNIFICANT_WORD_MIN && !isKindOfHouse(it))
                        .anyMatch(ofName::contains);
    }

    /// The whole producer may stand anywhere in the name, and its last words at the start.
    private static String respelled(List<String> name, List<String> producer) {
        var folded = name.stream().map(SearchText::joined).toList();
        for (int skipped = 0; skipped < producer.size(); skipped++) {
            var shared = producer.subList(skipped, producer.size());
            var target = SearchText.joined(String.join(" ", shared));
            for (int from = 0; from < (skipped == 0 ? name.size() : 1); from++) {
                for (int to = name.size(); to > from && !folded.get(from).isEmpty(); to--) {
                    if (String.join("", folded.subList(from, to)).equals(target)) {
                        return Stream.of(
                                        name.subList(0, from),
                                        shared,
                                        name.subList(to, name.size()))
                                .flatMap(List::stream)
                                .collect(Collectors.joining(" "));
                    }
                }
            }
        }
        return withKindOfHouse(name, producer);
    }

    /// Turns `Heron Merlot` into `Heron Cellars Merlot`. Other words at the end of a producer may
    /// tell two producers apart, as in `Santa Ana` and `Santa Clara`.
    private static String withKindOfHouse(List<String> name, List<String> producer) {
        int distinctiveWords = producer.size();
        while (distinctiveWords > 1 && isKindOfHouse(producer.get(distinctiveWords - 1))) {
            distinctiveWords--;
        }
        var remainder = name.stream().skip(distinctiveWords).toList();
        boolean isShortened =
                SearchText.joined(String.join(" ", name.stream().limit(distinctiveWords).toList()))
                                .equals(
                                        SearchText.joined(
                                                String.join(
                                                        " ",
                                                        producer.subList(0, distinctiveWords))))
                        && remainder.stream().limit(1).noneMatch(ProducerNames::isKindOfHouse);
        return String.join(
                " ",
                isShortened ? Stream.concat(producer.stream(), remainder.stream()).toList() : name);
    }

    private static boolean isKindOfHouse(String word) {
        return KINDS_OF_HOUSE.contains(SearchText.joined(word));
    }
}
