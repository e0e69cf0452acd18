package com.winemall.spreadsheets;

import com.winemall.spreadsheets.export.CsvWriter;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Collects the cells of a file while it is parsed, and rejects the file as soon as they would take
/// too much of the heap.
final class CellCollector {

    /// What a string costs beside its characters.
    private static final int STRING_BYTES = 48;

    private static final int REFERENCE_BYTES = 6;

    /// Lists repeat countries, types and prices thousands of times, so equal texts share a string.
    private static final int SHARED_TEXTS_MAX = 30_000;

    /// Control characters other than tabs and line breaks, and spaces without width.
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\uFEFF\\u200B&&[^\\t\\n]]");

    /// Applications write `="0123"` or `'0123` to keep Excel from reading a code as a number.
    private static final Pattern GUARDED_CODE =
            Pattern.compile("=\"(.*)\"|'((?=.*\\d)[\\p{Alnum}-]+)");

    private final SortedMap<Integer, List<String>> rows = new TreeMap<>();
    private final Map<String, String> sharedTexts = new HashMap<>();
    private final Map<Integer, Set<Integer>> fractions = new HashMap<>();
    private long heapBytes;

    /// @param row the 0-based row index
    /// @param column the 0-based column index
    /// @param isNumber whether a workbook stores the cell as a number
    void put(int row, int column, String raw, boolean isNumber) {
        var text = raw.isEmpty() ? "" : cleaned(raw);
        if (text.isEmpty()) {
            return;
        }
        FileLimit.COLUMNS.check(column + 1L);
        var cells = rows.computeIfAbsent(row, _ -> new ArrayList<>());
        while (cells.size() <= column) {
            cells.add("");
            heapBytes += REFERENCE_BYTES;
        }
        cells.set(column, shared(text));
        if (isNumber && text.contains(".")) {
            fractions.merge(row, Set.of(column), CellCollector::union);
            heapBytes += REFERENCE_BYTES;
        }
        FileLimit.CELLS.check(heapBytes);
        // TitledSheet checks the exact number, once the header is known.
        FileLimit.ROWS.check(rows.size() - TitledSheet.TOP_ROWS);
    }

    /// @param number the number of the last row to leave out, from 1
    List<SpreadsheetReader.Row> rowsAfter(int number) {
        return rows.tailMap(number).entrySet().stream()
                .map(it ->
                        new SpreadsheetReader.Row(
                                it.getKey() + 1,
                                Collections.unmodifiableList(it.getValue()),
                                fractions.getOrDefault(it.getKey(), Set.of())))
                .toList();
    }

    /// An immutable set takes a tenth of the heap of a `HashSet`.
    private static Set<Integer> union(Set<Integer> some, Set<Integer> others) {
        return Stream.concat(some.stream(), others.stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    private String shared(String text) {
        var cached = sharedTexts.get(text);
        if (cached != null) {
            return cached;
        }
        if (sharedTexts.size() < SHARED_TEXTS_MAX) {
            sharedTexts.put(text, text);
        }
        heapBytes += STRING_BYTES + 2L * text.length();
        return text;
    }

    /// The text is normalised to NFC, because macOS may write an accent or a Korean syllable as
    /// several characters, which would not match the same word from a keyboard.
    private static String cleaned(String raw) {
        var visible = INVISIBLE.matcher(raw).replaceAll("").replace('\u00A0', ' ').strip();
        var text = Normalizer.normalize(visible, Normalizer.Form.NFC);
        var guarded = GUARDED_CODE.matcher(text);
        return guarded.matches()
                ? Objects.requireNonNullElse(guarded.group(1), guarded.group(2))
                : CsvWriter.textOf(text);
    }
}
