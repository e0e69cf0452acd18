package com.winemall.product.imports;

import com.winemall.product.vocabulary.SearchText;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Keeps a wine's title from naming its producer twice. The title leaves out the words that the
/// name shares with the producer, but only if both spell them alike.
final class ProducerNames {

    private static final Pattern WITH_ADDITION = Pattern.compile("(.+?)(?:, | - | \\()(.+?)\\)?");

    /// A longer name or producer is refused anyway.
    private static final int LENGTH_MAX = 200;

    private ProducerNames() {}

    /// Moves a place from `Exemple, Jura` to the region, and respells `Haut-Merle` beside `Château
    /// Haut Merle`.
    static void align(Map<String, String> cells) {
        var name = cells.getOrDefault("name", "");
        var producer = cells.getOrDefault("producer", "");
        if (name.isEmpty() || producer.isEmpty() || name.length() > LENGTH_MAX || producer.length() > LENGTH_MAX) {
            return;
        }
        var parts = WITH_ADDITION.matcher(producer);
        if (parts.matches() && !SearchText.joined(name).contains(SearchText.joined(producer))) {
            boolean isPlace = Places.isPlace(parts.group(2));
            if (isPlace && WrittenWords.wholeCountry(parts.group(2)).isEmpty()) {
                cells.putIfAbsent("region", parts.group(2));
            }
            if (isPlace || (SearchText.folded(name) + " ").startsWith(SearchText.folded(parts.group(1)) + " ")) {
                producer = parts.group(1);
            }
        }
        cells.put("producer", producer);
        cells.put("name", respelled(List.of(name.split(" ")), List.of(producer.split(" "))));
    }

    /// The whole producer may stand anywhere in the name, and its last words at the start.
    private static String respelled(List<String> name, List<String> producer) {
        var folded = name.stream().map(SearchText::joined).toList();
        for (int skipped = 0; skipped < producer.size(); skipped++) {
            var shared = producer.subList(skipped, producer.size());
            var wanted = SearchText.joined(String.join(" ", shared));
            for (int from = 0; from < (skipped == 0 ? name.size() : 1); from++) {
                for (int to = name.size(); to > from && !folded.get(from).isEmpty(); to--) {
                    if (String.join("", folded.subList(from, to)).equals(wanted)) {
                        return Stream.of(name.subList(0, from), shared, name.subList(to, name.size()))
                                .flatMap(List::stream)
                                .collect(Collectors.joining(" "));
                    }
                }
            }
        }
        return String.join(" ", name);
    }
}
