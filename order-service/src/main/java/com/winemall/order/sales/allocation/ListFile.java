package com.winemall.order.sales.allocation;

import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.ImportLayout;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.Sheets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The list of an allocation as staff upload, paste or type it. Its titles are optional.
final class ListFile {

    private static final String EMAIL = "email";
    private static final String QUANTITY = "quantity";

    private static final Pattern COUNT = Pattern.compile("(?i)(\\d{1,9}) ?(?:병|bottles?)?");
    private static final Pattern TYPED_SEPARATOR = Pattern.compile("[\\s,;]+");

    /// No field is required, because [CheckedList] names each row that lacks a value. That also
    /// covers an address with lost letters, which is not a valid one.
    static final ImportLayout LAYOUT =
            ImportLayout.of(
                            "allocation",
                            ImportField.optional(EMAIL, "Email address", "이메일", "이메일 주소")
                                    .recognisedBy(ListFile::isAddress),
                            ImportField.optional(
                                            QUANTITY, "Qty", "Bottles", "수량", "병", "병 수", "배정 수량")
                                    .recognisedWithoutTitlesBy(COUNT.asMatchPredicate()))
                    .checkingLostLettersByRow();

    private ListFile() {}

    /// @param chooseColumns finds the columns of [#LAYOUT] in the rows of a table
    static List<Row> rows(
            List<Sheets.Row> file, Function<List<Sheets.Row>, MappedFile> chooseColumns) {
        var table = chooseColumns.apply(file.stream().filter(it -> !isTyped(it)).toList());
        Map<Integer, Row> rows = new TreeMap<>();
        table.allRows()
                .forEach(it ->
                        rows.put(
                                it.number(),
                                new Row(it.number(), it.get(EMAIL), quantity(it.get(QUANTITY)))));
        file.stream().filter(ListFile::isTyped).forEach(it -> rows.put(it.number(), typed(it)));
        return List.copyOf(rows.values());
    }

    /// Staff cannot type a tab into the form, so a row that they add below pasted ones has the
    /// address and the quantity in one cell.
    private static boolean isTyped(Sheets.Row row) {
        return row.cells().size() == 1
                && isAddress(row.cell(0))
                && TYPED_SEPARATOR.matcher(row.cell(0)).find();
    }

    /// A row with two numbers has no quantity, because either could be meant.
    private static Row typed(Sheets.Row row) {
        var words = List.of(TYPED_SEPARATOR.split(row.cell(0)));
        var numbers = words.stream().filter(COUNT.asMatchPredicate()).toList();
        return new Row(
                row.number(),
                words.stream().filter(ListFile::isAddress).findFirst().orElseThrow(),
                numbers.size() == 1 ? quantity(numbers.getFirst()) : null);
    }

    private static boolean isAddress(String text) {
        return text.contains("@");
    }

    private static @Nullable Integer quantity(String cell) {
        var count = COUNT.matcher(cell);
        return count.matches() ? Integer.valueOf(count.group(1)) : null;
    }

    /// @param number as the spreadsheet shows it, from 1
    /// @param email empty if the row has none
    record Row(int number, String email, @Nullable Integer quantity) {}
}
