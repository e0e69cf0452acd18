package com.winemall.product.imports.columns;

import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.product.imports.text.NumberParser;
import com.winemall.product.imports.text.WordLists;
import com.winemall.product.wine.ProductField;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads whether a wine is shown, and the columns that say yes or no.
final class StatusColumns {

    private static final String STATUS = ProductSheet.STATUS;

    /// Of two columns, the one that shows less of the wine counts.
    private static final List<String> STATUSES = List.of("ARCHIVED", "DRAFT", "PUBLISHED");

    private static final List<String> YES_OR_NO = List.of("true", "false");
    private static final Map<String, List<String>> WORDS = WordLists.read("statuses");
    private static final List<String> FLAGS =
            ProductField.ALL.stream()
                    .filter(it ->
                            Set.of(boolean.class, Boolean.class)
                                    .contains(it.declaration().getType()))
                    .map(ProductField::name)
                    .toList();

    private StatusColumns() {}

    static void read(WrittenRow row) {
        for (var field : FLAGS) {
            ask(row, field, field, YES_OR_NO).ifPresent(it -> row.put(field, it));
        }
        Stream.of(STATUS, "published")
                .flatMap(it -> ask(row, STATUS, it, STATUSES).stream())
                .min(Comparator.comparingInt(STATUSES::indexOf))
                .ifPresent(it -> row.put(STATUS, it));
        ask(row, "archived", "archived", YES_OR_NO)
                .filter(Boolean::parseBoolean)
                .ifPresent(_ -> row.put(STATUS, "ARCHIVED"));
    }

    private static Optional<String> ask(
            WrittenRow row, String field, String source, List<String> meanings) {
        var text = row.take(source);
        if (text.isEmpty() || meanings.contains(text)) {
            return Optional.of(text).filter(meanings::contains);
        }
        return row.ask(Question.aboutWord(field, source, text, meanings, meaning(text, meanings)));
    }

    private static @Nullable String meaning(String text, List<String> meanings) {
        var word = NumberParser.plain(text);
        return meanings.stream()
                .filter(it -> WORDS.getOrDefault(it, List.of()).contains(word))
                .findFirst()
                .orElse(null);
    }
}
