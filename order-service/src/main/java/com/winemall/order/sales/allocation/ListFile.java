package com.winemall.order.sales.allocation;

import com.winemall.starter.web.CsvWriter;
import com.winemall.starter.web.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvReadFeature;
import tools.jackson.dataformat.csv.CsvSchema;

/// Reads a list as spreadsheets write it: a CSV file, or cells that were copied. The header is
/// optional, and other columns are ignored.
final class ListFile {

    private static final CsvMapper CSV = new CsvMapper();
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");
    private static final Set<String> QUANTITY_HEADERS =
            Set.of("quantity", "qty", "bottles", "수량", "병", "병 수");

    private ListFile() {}

    /// Rows without any text are left out.
    ///
    /// @throws ProblemException if it is not CSV
    static List<Row> read(byte[] file) {
        List<Row> rows = new ArrayList<>();
        int quantityColumn = -1;
        boolean isFirst = true;
        int number = 0;
        for (var cells : cells(text(file))) {
            number++;
            if (cells.stream().allMatch(String::isEmpty)) {
                continue;
            }
            if (isFirst && isHeader(cells)) {
                quantityColumn = quantityColumn(cells);
            } else {
                rows.add(new Row(number, email(cells), quantity(cells, quantityColumn)));
            }
            isFirst = false;
        }
        return rows;
    }

    /// Decodes the file as UTF-16 if it has that byte order mark, and otherwise as UTF-8. Addresses
    /// and numbers are ASCII, so this also works for other encodings that include ASCII.
    private static String text(byte[] file) {
        boolean isUtf16 = file.length > 1 && file[0] == (byte) 0xff && file[1] == (byte) 0xfe;
        return new String(file, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                .replace("\uFEFF", "")
                .replace('\u00A0', ' ');
    }

    private static List<List<String>> cells(String text) {
        try {
            return CSV
                    .readerFor(String[].class)
                    .with(CsvReadFeature.WRAP_AS_ARRAY)
                    .with(CsvSchema.emptySchema().withColumnSeparator(separator(text)))
                    .<String[]>readValues(text)
                    .readAll()
                    .stream()
                    .map(ListFile::cells)
                    .toList();
        } catch (JacksonException _) {
            throw ProblemException.invalid("body", "cannot be read as CSV: a quote is not closed");
        }
    }

    /// Splits a row that has only one cell at blanks, commas and semicolons. Staff may type such a
    /// row below pasted ones, and cannot type a tab into the form.
    private static List<String> cells(String[] row) {
        return Arrays.stream(row.length == 1 ? row[0].strip().split("[\\s,;]+", -1) : row)
                .map(cell -> CsvWriter.textOf(cell.strip()))
                .toList();
    }

    /// Detects the separator from the first line. Pasted cells are separated by tabs, and files
    /// from much of Europe by semicolons.
    private static char separator(String text) {
        var first = text.strip().lines().findFirst().orElse("");
        return (char) "\t;,".chars().filter(it -> first.indexOf(it) >= 0).findFirst().orElse('\t');
    }

    private static boolean isHeader(List<String> cells) {
        return email(cells).isEmpty() && (quantityColumn(cells) >= 0 || numbers(cells).isEmpty());
    }

    private static int quantityColumn(List<String> header) {
        return IntStream.range(0, header.size())
                .filter(i -> QUANTITY_HEADERS.contains(header.get(i).toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElse(-1);
    }

    private static String email(List<String> cells) {
        return cells.stream().filter(cell -> cell.contains("@")).findFirst().orElse("");
    }

    /// Returns null unless exactly one number qualifies. Without a header, a row with two numbers
    /// has no quantity, because either could be meant.
    private static @Nullable Integer quantity(List<String> cells, int column) {
        var numbers = numbers(column < 0 ? cells : cells.stream().skip(column).limit(1).toList());
        return numbers.size() == 1 ? Integer.valueOf(numbers.getFirst()) : null;
    }

    private static List<String> numbers(List<String> cells) {
        return cells.stream().filter(NUMBER.asMatchPredicate()).toList();
    }

    /// @param number as the spreadsheet shows it, from 1
    /// @param email empty if the row has none
    record Row(int number, String email, @Nullable Integer quantity) {}
}
