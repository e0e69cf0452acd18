package com.winemall.order.sales.allocation;

import com.winemall.order.sales.core.sale.Offer;
import com.winemall.spreadsheets.FileValues;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.ImportLayout;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.Spreadsheet;
import com.winemall.spreadsheets.SpreadsheetReader;
import com.winemall.spreadsheets.cells.NumberReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The list of an allocation as staff upload, paste or type it. It has a column for each wine, and
/// its titles are optional.
final class ListFile {

    private static final String EMAIL = "email";
    private static final String QUANTITY = "quantity";

    private static final String UNIT = "(?i) ?(?:병|bottles?)?$";

    /// Without titles, a number with decimals is more likely an amount than a quantity.
    private static final Pattern COUNT = Pattern.compile("\\d{1,9}" + UNIT);

    private static final Pattern TYPED_SEPARATOR = Pattern.compile("[\\s,;]+");

    /// No field is required, because [CheckedList] names each row that lacks a value. That also
    /// covers an address with lost letters, which is not a valid one.
    private static final ImportField ADDRESS =
            ImportField.optional(EMAIL).recognisedBy(ListFile::isAddress);

    static final ListFile OF_ONE_WINE =
            new ListFile(
                    "",
                    List.of(
                            ImportField.optional(QUANTITY)
                                    .recognisedWithoutTitlesBy(COUNT.asMatchPredicate())));

    private final ImportLayout layout;
    private final List<String> wines;

    /// @param variant empty for one wine, and otherwise a text that names the wines in their order
    ListFile(String variant, List<ImportField> quantities) {
        var fields =
                Stream.concat(
                                Stream.of(ADDRESS),
                                quantities.stream()
                                        .map(it -> it.withContent(ImportField.Content.QUANTITY)))
                        .toArray(ImportField[]::new);
        layout =
                ImportLayout.of("allocation", fields)
                        .withVariant(variant)
                        .checkingLostLettersByRow();
        wines = quantities.stream().map(ImportField::name).toList();
    }

    /// The columns of several wines are also found by the wines' titles. A choice of columns is
    /// saved only for the same wines in the same order.
    static ListFile of(Offer offer) {
        if (offer.items().size() == 1) {
            return OF_ONE_WINE;
        }
        var variant = new StringBuilder();
        List<ImportField> quantities = new ArrayList<>();
        for (var item : offer.items()) {
            var wine = item.wine();
            var titles =
                    wine == null
                            ? new String[0]
                            : wine.byLanguage().values().toArray(String[]::new);
            quantities.add(ImportField.optional(numbered(QUANTITY, quantities.size()), titles));
            variant.append('/').append(item.plan().productId());
        }
        return new ListFile(variant.toString(), quantities);
    }

    /// Names the column of an item: `quantity`, `quantity2`, and so on.
    ///
    /// @param item the 0-based item index
    static String numbered(String field, int item) {
        return item == 0 ? field : field + (item + 1);
    }

    ImportLayout layout() {
        return layout;
    }

    /// Returns the file without its typed rows, which have no columns.
    static Spreadsheet table(Spreadsheet file) {
        return file.mapRows(rows -> rows.stream().filter(it -> !isTyped(it)).toList());
    }

    /// Shows the first rows for a preview.
    List<FileValues> values(Spreadsheet file, MappedFile table) {
        var cells =
                table.allRows().stream()
                        .collect(Collectors.toMap(MappedFile.Row::number, it -> it));
        return rows(file, table).stream()
                .limit(FileValues.ROWS_MAX)
                .map(it -> values(it, cells.get(it.number())))
                .toList();
    }

    private FileValues values(Row row, MappedFile.@Nullable Row cells) {
        var values = cells == null ? FileValues.of(row.number(), _ -> "") : FileValues.of(cells);
        values.with(EMAIL, isAddress(row.email()) ? row.email() : null);
        for (int i = 0; i < wines.size(); i++) {
            values.with(wines.get(i), row.quantities().isEmpty() ? null : row.quantities().get(i));
        }
        return values.build();
    }

    /// @param table the file's [#table], mapped to the [#layout]
    List<Row> rows(Spreadsheet file, MappedFile table) {
        boolean isInOrder =
                wines.size() > 1
                        && table.fingerprint().isEmpty()
                        && wines.stream().noneMatch(table::has);
        var rows = table.allRows().stream().map(it -> isInOrder ? inOrder(it) : mapped(it, table));
        return Stream.concat(
                        rows,
                        file.rows().stream().filter(ListFile::isTyped).map(this::parseTypedRow))
                .sorted(Comparator.comparingInt(Row::number))
                .toList();
    }

    private Row mapped(MappedFile.Row row, MappedFile table) {
        var cells = wines.stream().filter(table::has).map(row::get).toList();
        return new Row(row.number(), row.get(EMAIL), quantities(cells));
    }

    /// Without titles, the columns of the wines follow the address, in the order of the offer.
    private Row inOrder(MappedFile.Row row) {
        var address = row.cells().stream().filter(ListFile::isAddress).findFirst().orElse("");
        int first = row.cells().indexOf(address) + 1;
        int end = first + wines.size();
        var further = row.cells().stream().skip(end).filter(COUNT.asMatchPredicate());
        var cells = Stream.concat(IntStream.range(first, end).mapToObj(row::cell), further);
        return new Row(row.number(), address, quantities(cells.toList()));
    }

    /// Staff cannot type a tab into the form, so a row that they add below pasted ones has the
    /// address and the quantity in one cell.
    private static boolean isTyped(SpreadsheetReader.Row row) {
        return row.cells().size() == 1
                && isAddress(row.cell(0))
                && TYPED_SEPARATOR.matcher(row.cell(0)).find();
    }

    private Row parseTypedRow(SpreadsheetReader.Row row) {
        var words = List.of(TYPED_SEPARATOR.split(row.cell(0)));
        var numbers = words.stream().filter(COUNT.asMatchPredicate()).toList();
        return new Row(
                row.number(),
                words.stream().filter(ListFile::isAddress).findFirst().orElseThrow(),
                quantities(numbers));
    }

    private static boolean isAddress(String text) {
        return text.contains("@");
    }

    /// Returns no quantities if there are more or fewer cells than wines, because it is open which
    /// is meant for which. An empty cell is 0, unless all are empty.
    private List<Integer> quantities(List<String> cells) {
        if (cells.size() != wines.size() || cells.stream().allMatch(String::isEmpty)) {
            return List.of();
        }
        List<Integer> quantities = new ArrayList<>();
        for (var cell : cells) {
            var digits = cell.isEmpty() ? "0" : cell.replaceFirst(UNIT, "");
            int count = NumberReader.wholeNumber(digits).orElse(-1);
            if (count < 0) {
                return List.of();
            }
            quantities.add(count);
        }
        return List.copyOf(quantities);
    }

    /// @param number the 1-based row number, as shown in the spreadsheet
    /// @param email the email address; empty if the row has none
    /// @param quantities the quantity of each wine; empty if any is missing or not a number
    record Row(int number, String email, List<Integer> quantities) {}
}
