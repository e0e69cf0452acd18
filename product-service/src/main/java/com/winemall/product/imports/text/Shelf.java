package com.winemall.product.imports.text;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a heading, a category or a tag, such as `Champagne Magnums`, says about the size of its
/// wines.
///
/// @param hasSize whether the text has any word for a size
/// @param millilitres the bottle size; null unless the text names exactly one size
/// @param remainder the text without its sizes
public record Shelf(boolean hasSize, @Nullable Integer millilitres, String remainder) {

    private static final String SOME_SIZE = "SOME_SIZE";
    private static final Pattern SEPARATOR = Pattern.compile("[|;>]|(?<!\\d),|,(?!\\d)");

    /// The words of `shelves.txt` with their keys, in the order of the file.
    private static final List<Map.Entry<Pattern, String>> WORDS =
            WordLists.read("shelves").entrySet().stream()
                    .map(it -> Map.entry(WrittenName.anyWord(it.getValue()), it.getKey()))
                    .toList();

    /// Splits a list such as `Red wine|France > Bordeaux|37,5 cl`.
    public static Stream<String> parts(String text) {
        return SEPARATOR.splitAsStream(text).map(String::strip).distinct();
    }

    public static Shelf of(String text) {
        Set<String> sizes = new HashSet<>();
        var remainder = text;
        for (var words : WORDS) {
            var found = words.getKey().matcher(remainder);
            if (found.find()) {
                sizes.add(words.getValue());
                remainder = found.replaceAll(" ");
            }
        }
        var parts = WrittenName.of(remainder);
        parts.millilitres().forEach(it -> sizes.add(it.toString()));
        parts.unclearSize().ifPresent(_ -> sizes.add(SOME_SIZE));
        if (sizes.isEmpty()) {
            return new Shelf(false, null, text);
        }
        boolean isClear = sizes.size() == 1 && !sizes.contains(SOME_SIZE);
        return new Shelf(
                true,
                isClear ? Integer.valueOf(sizes.iterator().next()) : null,
                parts.remainder().strip());
    }
}
