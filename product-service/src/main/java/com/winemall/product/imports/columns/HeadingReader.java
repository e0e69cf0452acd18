package com.winemall.product.imports.columns;

import static com.winemall.product.imports.sheet.SheetRow.KIND_FIELD;

import com.winemall.product.imports.columns.ColumnReading.ReadingOption;
import com.winemall.product.imports.sheet.ImportRemark.Code;
import com.winemall.product.imports.sheet.SheetRow;
import com.winemall.product.imports.text.PhraseMatcher;
import com.winemall.product.imports.text.Places;
import com.winemall.product.imports.text.Shelf;
import com.winemall.product.imports.text.WordParser;
import com.winemall.product.vocabulary.TermList;
import com.winemall.product.wine.WineType;
import com.winemall.spreadsheets.MappedFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the headings between the rows of a list, such as `FRANCE - RED`, and gives what they say
/// to the wines below them. A heading is a row with a single text.
final class HeadingReader {

    /// The field under which a row gets the name of the [WineType] that its headings give.
    static final String TYPE = "typeOfHeading";

    /// The field under which a row gets the text of the heading that names its size.
    static final String SIZE = "sizeOfHeading";

    private static final String PRODUCER = "PRODUCER";
    private static final String COUNTRY = "COUNTRY";
    private static final String REGION = "REGION";

    /// The row is a wine that has only its name.
    private static final String WINE = "WINE";

    private static final List<?> MEANINGS =
            Stream.concat(WineType.wines().stream(), Stream.of(PRODUCER, COUNTRY, REGION, WINE))
                    .toList();

    private static final Question OTHERS =
            Question.Kind.HEADINGS.about(
                    KIND_FIELD,
                    "",
                    ReadingOption.all(List.of(PRODUCER, REGION, WINE, Question.NONE)),
                    null);

    private final List<String> titles;
    private final QuestionResolver questionResolver;

    /// The values of each heading that is in force, the outermost first.
    private final List<Map<String, String>> levels = new ArrayList<>();

    private boolean followsWine;

    HeadingReader(List<String> titles, QuestionResolver questionResolver) {
        this.titles = titles;
        this.questionResolver = questionResolver;
    }

    /// Returns false if the row is to be read as a wine.
    ///
    /// @param skipped a callback for rows that could be a wine or a heading, and rows below a
    ///   skipped heading
    boolean take(MappedFile.Row row, Consumer<SheetRow> skipped) {
        var cells = row.cells();
        // A heading may repeat the titles of the other columns.
        var texts =
                IntStream.range(0, cells.size())
                        .filter(it -> it >= titles.size() || !cells.get(it).equals(titles.get(it)))
                        .mapToObj(cells::get)
                        .filter(it -> !it.isEmpty())
                        .distinct()
                        .toList();
        var text = texts.size() == 1 ? texts.getFirst() : "";
        var shelf = Shelf.of(text);
        var answer = text.isEmpty() ? WINE : answer(text, shelf);
        if (WINE.equals(answer)) {
            followsWine = true;
            var skipValue = valueOf(Question.SKIP);
            if (!skipValue.isEmpty()) {
                skipped.accept(skipped(row, row.get("name"), Code.SKIPPED, skipValue));
            }
            return !skipValue.isEmpty();
        }
        if (answer == null) {
            skipped.accept(skipped(row, text, Code.OPEN_QUESTION, text));
        }
        var values = values(text, shelf.remainder(), answer);
        if (shelf.hasSize()) {
            values.put(SIZE, text);
        }
        enter(values);
        return true;
    }

    /// Returns the row's cells, with the values of its headings in the empty ones.
    UnaryOperator<String> completing(MappedFile.Row row) {
        return field -> row.get(field).isEmpty() ? valueOf(field) : row.get(field);
    }

    /// A heading that names only a size raises its question in the rows that depend on it.
    private @Nullable String answer(String text, Shelf shelf) {
        return shelf.hasSize() && shelf.remainder().chars().noneMatch(Character::isLetter)
                ? Question.NONE
                : questionResolver.ask(
                        Question.aboutWord(
                                KIND_FIELD,
                                KIND_FIELD,
                                text,
                                MEANINGS,
                                presumed(shelf.remainder())));
    }

    private @Nullable String presumed(String text) {
        var words = TypeWords.of(text);
        var presumed = words.meaning(true);
        // `Vino tinto Mirlo` may be a wine without a price, whose type says nothing about the next.
        if (presumed != null && words.kinds().contains(PhraseMatcher.UNKNOWN)) {
            return null;
        }
        if (presumed == null || presumed.equals(Question.NONE)) {
            if (WordParser.countryAmong(text).isPresent()) {
                presumed =
                        presumed != null || WordParser.wholeCountry(text).isPresent()
                                ? COUNTRY
                                : null;
            } else if (Places.isPlace(text)) {
                presumed = REGION;
            } else if (presumed == null) {
                presumed = questionResolver.ask(OTHERS);
            }
        }
        return presumed;
    }

    /// @param remainder the text without its sizes
    private static Map<String, String> values(
            String text, String remainder, @Nullable String answer) {
        Map<String, String> values = new HashMap<>();
        // `Dessert & Fortified` gives no type, but ends that of an earlier heading.
        if (!PRODUCER.equals(answer) && !TypeWords.of(text).types().isEmpty()) {
            values.put(TYPE, "");
        }
        switch (answer) {
            case null -> values.put(KIND_FIELD, text);
            case Question.NONE -> {}
            case Question.SKIP -> values.putAll(Map.of(TYPE, "", Question.SKIP, text));
            case PRODUCER -> values.put("producer", text);
            case REGION -> values.put("region", remainder);
            default -> {
                values.put(
                        answer.equals(COUNTRY) ? "country" : TYPE,
                        answer.equals(COUNTRY) ? remainder : answer);
                WordParser.countryAmong(remainder)
                        .or(() -> Places.countryIn(remainder))
                        .ifPresent(it -> values.put("country", it));
                Stream.of(remainder.split("[>:/,;()|·–]| - "))
                        .map(String::strip)
                        .filter(it ->
                                Places.isPlace(it) && !TermList.REGIONS.recognised(it).isEmpty())
                        .findFirst()
                        .ifPresent(it -> values.put("region", it));
            }
        }
        return values;
    }

    /// A heading ends the earlier one that gave the same field, with all below that. After a wine
    /// it also ends the innermost one, so that `SPARKLING` does not last through `BORDEAUX`.
    private void enter(Map<String, String> values) {
        int kept = followsWine ? Math.max(0, levels.size() - 1) : levels.size();
        for (int level = 0; level < kept; level++) {
            if (levels.get(level).keySet().stream()
                    .anyMatch(it -> !it.equals(KIND_FIELD) && values.containsKey(it))) {
                kept = level;
            }
        }
        levels.subList(kept, levels.size()).clear();
        levels.add(values);
        followsWine = false;
    }

    /// A heading without an answer may name another type, so it hides that of the headings above.
    private String valueOf(String field) {
        for (var level : levels.reversed()) {
            if (level.containsKey(field) || (field.equals(TYPE) && level.containsKey(KIND_FIELD))) {
                return level.getOrDefault(field, "");
            }
        }
        return "";
    }

    private static SheetRow skipped(MappedFile.Row row, String name, Code code, String heading) {
        var remark = code.on(KIND_FIELD, heading, "has no answer that gives a wine");
        return new SheetRow(
                row.number(), Map.of("name", name), Map.of(), List.of(remark), row::get);
    }
}
