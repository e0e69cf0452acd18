package com.winemall.spreadsheets;

import static com.winemall.spreadsheets.ColumnTitles.key;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Guesses the header row and the column mapping. It would rather guess no column than a wrong one,
/// because the merchant notices a missing column sooner.
final class ColumnGuesser {

    private static final Pattern DETAILS = Pattern.compile("\\([^)]*\\)|\\[[^]]*]|\\d");

    /// A number or an email address, which is unlikely in a header row.
    private static final Pattern VALUE = Pattern.compile("[\\d.,% -]+|\\S+@\\S+");

    private static final Pattern MEASURE = Pattern.compile("[\\d.,]*\\d ?[A-Za-z]{1,6}");

    private final ImportLayout layout;

    /// The titles of each field as they are compared, with their ranks.
    private final Map<String, Map<String, Integer>> keys = new LinkedHashMap<>();

    ColumnGuesser(ImportLayout layout) {
        this.layout = layout;
        for (var field : layout.fields()) {
            keys.put(field.name(), ColumnTitles.of(layout, field));
        }
    }

    /// Returns the first of the rows in which the most fields have a known title. If no title is
    /// known, it returns the first row that spans the table, unless that row has values.
    SpreadsheetReader.Row titles(List<SpreadsheetReader.Row> top) {
        var best = TitledSheet.NO_TITLES;
        long most = 0;
        for (var row : top) {
            long fieldCount = knownFields(row);
            // One known word may as well be a value, or a heading above the table.
            if (fieldCount > most
                    && (fieldCount > 1 || (hasOnlyWords(row) && spansTable(row, top)))) {
                best = row;
                most = fieldCount;
            }
        }
        if (most > 1) {
            return best;
        }
        var first =
                top.stream()
                        .filter(it -> spansTable(it, top))
                        .findFirst()
                        .filter(it ->
                                hasOnlyWords(it)
                                        && (knownFields(it) > 0 || !resemblesNext(it, top)));
        return most == 1 && first.isPresent() ? best : first.orElse(TitledSheet.NO_TITLES);
    }

    /// A cell counts for one field only, and `750ml` is a value although `ml` is a title.
    private long knownFields(SpreadsheetReader.Row row) {
        return row.cells().stream()
                .filter(it -> !MEASURE.matcher(it).matches())
                .flatMap(it -> fieldTitled(it).stream())
                .distinct()
                .count();
    }

    private Optional<String> fieldTitled(String title) {
        var forms = List.of(key(title), looseKey(title));
        return keys.entrySet().stream()
                .filter(it -> !Collections.disjoint(it.getValue().keySet(), forms))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static boolean hasOnlyWords(SpreadsheetReader.Row row) {
        return row.cells().stream().noneMatch(VALUE.asMatchPredicate());
    }

    /// Codes such as `JD0146` are no numbers, but the rows below them have digits in the same
    /// columns.
    private static boolean resemblesNext(
            SpreadsheetReader.Row row, List<SpreadsheetReader.Row> top) {
        var digits = cellsWithDigits(row);
        return digits.contains(true)
                && top.stream()
                        .filter(it -> it.number() > row.number())
                        .limit(1)
                        .allMatch(it -> cellsWithDigits(it).equals(digits));
    }

    private static List<Boolean> cellsWithDigits(SpreadsheetReader.Row row) {
        return row.cells().stream().map(it -> it.chars().anyMatch(Character::isDigit)).toList();
    }

    private static boolean spansTable(SpreadsheetReader.Row row, List<SpreadsheetReader.Row> top) {
        return filledCells(row) * 2
                > top.stream().mapToLong(ColumnGuesser::filledCells).max().orElse(0);
    }

    private static long filledCells(SpreadsheetReader.Row row) {
        return row.cells().stream().filter(it -> !it.isEmpty()).count();
    }

    /// Returns the column, from 0, of each field for which there is a guess. No column is guessed
    /// for two fields.
    Map<String, Integer> columns(TitledSheet sheet) {
        Map<String, Integer> columns = new LinkedHashMap<>();
        for (var match : matches(sheet)) {
            if (!columns.containsValue(match.column())) {
                columns.putIfAbsent(match.field(), match.column());
            }
        }
        for (var field : layout.fields()) {
            var shape = field.shape();
            if (shape != null
                    && (shape.isUnmistakable() || !sheet.hasTitles())
                    && !columns.containsKey(field.name())) {
                var fitting =
                        IntStream.range(0, sheet.width())
                                .filter(it -> !columns.containsValue(it) && fits(sheet, it, shape))
                                .toArray();
                if (fitting.length == 1) {
                    columns.put(field.name(), fitting[0]);
                }
            }
        }
        return columns;
    }

    /// Returns the matches of all fields, the best first. A loose match counts only if it is the
    /// only one, because `Price (net)` and `Price (gross)` leave open which of them is meant.
    private List<Match> matches(TitledSheet sheet) {
        var titles = sheet.titles().cells();
        var exact = titles.stream().map(ColumnTitles::key).toList();
        var loose = titles.stream().map(ColumnGuesser::looseKey).toList();
        List<Match> matches = new ArrayList<>();
        keys.forEach((field, titleKeys) -> {
            for (var known : titleKeys.entrySet()) {
                var title = known.getKey();
                boolean isLoose = !exact.contains(title);
                int column = (isLoose ? loose : exact).indexOf(title);
                if (column >= 0 && (!isLoose || column == loose.lastIndexOf(title))) {
                    boolean isEmpty = !sheet.hasValues(column);
                    boolean isOwnName = !isEmpty && titles.get(column).equals(field);
                    matches.add(
                            new Match(
                                    field, column, isOwnName, isLoose, isEmpty, known.getValue()));
                }
            }
        });
        matches.sort(
                Comparator.comparing((Match it) -> !it.isOwnName())
                        .thenComparing(Match::isLoose)
                        .thenComparing(Match::isEmpty)
                        .thenComparingInt(Match::rank));
        return matches;
    }

    /// Returns every column, from 0, that has one of the field's titles.
    List<Integer> titledAs(String field, TitledSheet sheet) {
        var titleKeys = keys.getOrDefault(field, Map.of());
        return IntStream.range(0, sheet.width())
                .filter(it -> titleKeys.containsKey(key(sheet.titles().cell(it))))
                .boxed()
                .toList();
    }

    private static boolean fits(TitledSheet sheet, int column, ImportField.Shape shape) {
        long passing = sheet.values(column).filter(shape.test()).count();
        return passing > 0 && passing * 2 >= sheet.values(column).count();
    }

    private static String looseKey(String title) {
        return key(DETAILS.matcher(title).replaceAll(""));
    }

    /// @param rank the place of the title among those of the field in its language
    private record Match(
            String field,
            int column,
            boolean isOwnName,
            boolean isLoose,
            boolean isEmpty,
            int rank) {}
}
