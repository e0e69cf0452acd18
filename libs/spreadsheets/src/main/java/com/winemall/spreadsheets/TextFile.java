package com.winemall.spreadsheets;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mozilla.universalchardet.UniversalDetector;
import tools.jackson.core.JacksonException;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvReadFeature;
import tools.jackson.dataformat.csv.CsvSchema;

/// Reads a CSV file, or cells that were copied from a spreadsheet.
final class TextFile {

    private static final CsvMapper CSV = new CsvMapper();

    /// This much of the file's start decides the separator.
    private static final int SAMPLE_BYTES = 64 * 1024;

    /// A first line by which a file names its separator for Excel, which does not show it as a row.
    private static final Pattern DECLARATION = Pattern.compile("(?i)\"?sep=([\\t;,|])\"?\\R");

    private static final Pattern QUOTED_CELL =
            Pattern.compile("(?m)(?<=^|[\\t;,|])(?:\"[^\"]*+\")++");

    /// Some shops export an HTML table, and call it `.xls`.
    private static final Pattern MARKUP =
            Pattern.compile("(?i)\\s*<(\\?xml|!doctype|html|meta|table|head|style)");

    /// Other encodings have to be chosen, because they are mostly wrong guesses about a short file.
    private static final Set<String> DETECTED =
            Set.of("UTF-8", "WINDOWS-1252", "US-ASCII", "EUC-KR");

    private TextFile() {}

    static Spreadsheet read(byte[] file, ColumnChoice choice) throws IOException {
        var encoding = encodingOf(file, choice);
        var start = new String(file, 0, Math.min(file.length, SAMPLE_BYTES), encoding);
        var sample = start.replace("\uFEFF", "");
        if (MARKUP.matcher(sample).lookingAt()) {
            throw SpreadsheetError.WEB_PAGE.problem();
        }
        if (sample.startsWith("%PDF")
                || sample.chars().filter(it -> it < '\t').count() * 100 > sample.length()) {
            throw SpreadsheetError.UNREADABLE.problem();
        }
        try (var text =
                new BufferedReader(
                        new InputStreamReader(new ByteArrayInputStream(file), encoding))) {
            if (start.startsWith("\uFEFF")) {
                text.read();
            }
            var declaration = DECLARATION.matcher(sample);
            var separator = choice.separator();
            if (declaration.lookingAt()) {
                text.readLine();
                separator =
                        Objects.requireNonNullElse(
                                separator, CellSeparator.of(declaration.group(1).charAt(0)));
            } else if (separator == null) {
                separator = separator(sample);
            }
            var rows = rows(text, separator.character);
            return new Spreadsheet(
                    rows.isEmpty() ? List.of() : List.of(new Spreadsheet.Sheet(1, "", 1, rows)),
                    encoding,
                    separator);
        }
    }

    /// A byte order mark overrides the choice, as it does in browsers.
    private static Charset encodingOf(byte[] file, ColumnChoice choice) throws IOException {
        var chosen = choice.encoding();
        if (chosen.isPresent() && UniversalDetector.detectCharsetFromBOM(file) == null) {
            return widened(chosen.get());
        }
        return switch (UniversalDetector.detectCharset(new ByteArrayInputStream(file))) {
            // If it is not UTF-8 after all, MappedFile notices the lost letters.
            case null -> StandardCharsets.UTF_8;
            case "UTF-16BE", "UTF-16LE" -> StandardCharsets.UTF_16;
            case String name when DETECTED.contains(name) -> widened(Charset.forName(name));
            default -> throw SpreadsheetError.UNREADABLE.problem();
        };
    }

    /// Windows saves supersets under these names: with the euro sign, or with the rare Korean
    /// syllables. The detector also calls a file ASCII although it has no-break spaces.
    private static Charset widened(Charset charset) {
        return switch (charset.name()) {
            case "US-ASCII", "ISO-8859-1" -> Charset.forName("windows-1252");
            case "EUC-KR" -> Charset.forName("x-windows-949");
            default -> charset;
        };
    }

    private static List<SpreadsheetReader.Row> rows(Reader text, char separator) {
        var cells = new CellCollector();
        int row = 0;
        try (var lines =
                CSV.readerFor(String[].class)
                        .with(CsvReadFeature.WRAP_AS_ARRAY)
                        .with(CsvSchema.emptySchema().withColumnSeparator(separator))
                        .<String[]>readValues(text)) {
            for (; lines.hasNextValue(); row++) {
                var line = lines.nextValue();
                for (int column = 0; column < line.length; column++) {
                    cells.put(row, column, line[column], false);
                }
            }
        } catch (JacksonException _) {
            throw SpreadsheetError.OPEN_QUOTE.problemInRow(row + 1);
        }
        return cells.rowsAfter(0);
    }

    /// The first line alone does not determine the separator, because it may be a heading. Nor does
    /// the total count, because addresses and decimals contain commas. Tabs hardly occur in a text,
    /// so they win if the first line or half of the lines have one.
    private static CellSeparator separator(String sample) {
        var lines =
                QUOTED_CELL
                        .matcher(sample)
                        .replaceAll("x")
                        .lines()
                        .filter(it -> !it.isBlank())
                        .map(String::strip)
                        .toList();
        if (lines.isEmpty()
                || lines.getFirst().contains("\t")
                || lines.stream().filter(it -> it.contains("\t")).count() * 2 >= lines.size()) {
            return CellSeparator.TAB;
        }
        return Stream.of(CellSeparator.values())
                .max(Comparator.comparingLong(it -> regularCells(lines, it.character)))
                .orElseThrow();
    }

    /// Counts the separators in the largest group of lines that have equally many of them.
    private static long regularCells(List<String> lines, char separator) {
        return lines.stream()
                .map(line -> line.chars().filter(it -> it == separator).count())
                .filter(count -> count > 0)
                .collect(Collectors.groupingBy(count -> count, Collectors.counting()))
                .entrySet()
                .stream()
                .max(
                        Map.Entry.<Long, Long>comparingByValue()
                                .thenComparing(Map.Entry.comparingByKey()))
                .map(it -> it.getKey() * it.getValue())
                .orElse(0L);
    }
}
