package com.winemall.product.imports;

import com.winemall.settings.ShopCurrency;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.Sheets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// A list of wines whose columns are chosen. It converts each row to a [SheetRow].
final class WineList {

    /// The fields that Shopify writes only into the first row of a product with several variants.
    private static final Set<String> SHARED_BY_VARIANTS =
            Set.of(
                    "name",
                    "producer",
                    "type",
                    "country",
                    "region",
                    "grapes",
                    "abv",
                    "description",
                    "tags",
                    ProductSheet.FOR_SALE);

    private static final String HANDLE = "handle";

    private final MappedFile file;
    private final Set<Integer> overlongRows;
    private final ImportOptions options;
    private final ImportMode mode;
    private final WrittenPrices prices;
    private final WrittenWords words = new WrittenWords();
    private final int thisYear;

    /// @param sheet all rows of the file
    WineList(
            List<Sheets.Row> sheet,
            MappedFile file,
            ImportOptions options,
            ImportMode mode,
            ShopCurrency currency,
            int thisYear) {
        this.thisYear = thisYear;
        this.file = file;
        this.options = options;
        this.mode = mode;
        int titles = file.titles().size();
        this.overlongRows =
                sheet.stream()
                        .filter(row -> titles > 0 && row.cells().size() > titles)
                        .map(Sheets.Row::number)
                        .collect(Collectors.toSet());
        var column = file.rows().stream().map(row -> row.get("price")).toList();
        this.prices =
                new WrittenPrices(column, currency, hasMinorUnits(column), options.priceFactor());
    }

    /// The shop's own file has its prices in minor units, and so have the files of programs, which
    /// use its titles. People write major units.
    private boolean hasMinorUnits(List<String> column) {
        boolean isOwnFile =
                file.has(WineListLayout.SHOP_ID) || file.titles().contains("nonVintage");
        return file.title("price").equals("price")
                && (isOwnFile
                        || (mode == ImportMode.ALL_OR_NOTHING
                                && WrittenPrices.areAllWhole(column)));
    }

    /// Converts the rows one after the other, so that a large list is not held in memory twice.
    void forEachRow(Consumer<SheetRow> action) {
        Map<String, MappedFile.Row> firstVariants = new HashMap<>();
        for (var row : file.rows()) {
            var first =
                    row.get(HANDLE).isEmpty()
                            ? null
                            : firstVariants.putIfAbsent(row.get(HANDLE), row);
            if (first == null) {
                action.accept(new WrittenRow(this, row, row::get).read());
            } else if (!isOnlyForPicture(row)) {
                UnaryOperator<String> completed =
                        field ->
                                row.get(field).isEmpty() && SHARED_BY_VARIANTS.contains(field)
                                        ? first.get(field)
                                        : row.get(field);
                action.accept(new WrittenRow(this, row, completed).read());
            }
        }
    }

    /// Shopify adds a row for each further picture of a product.
    private static boolean isOnlyForPicture(MappedFile.Row row) {
        return WineListLayout.LAYOUT.fields().stream()
                .map(ImportField::name)
                .allMatch(field -> field.equals(HANDLE) || row.get(field).isEmpty());
    }

    boolean hasExtraCells(int row) {
        return overlongRows.contains(row);
    }

    MappedFile file() {
        return file;
    }

    ImportOptions options() {
        return options;
    }

    ImportMode mode() {
        return mode;
    }

    int thisYear() {
        return thisYear;
    }

    WrittenWords words() {
        return words;
    }

    WrittenPrices prices() {
        return prices;
    }
}
