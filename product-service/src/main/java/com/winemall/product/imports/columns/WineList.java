package com.winemall.product.imports.columns;

import com.winemall.product.imports.sheet.ImportMode;
import com.winemall.product.imports.sheet.ImportOptions;
import com.winemall.product.imports.sheet.ImportRemark.Code;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.product.imports.sheet.SheetRow;
import com.winemall.product.imports.text.NumberParser;
import com.winemall.product.imports.text.WordParser;
import com.winemall.product.wine.ProductField;
import com.winemall.settings.language.ShopCurrency;
import com.winemall.spreadsheets.FileValues;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.MappedFile;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A list of wines whose columns are chosen. It gives each column one reading, and converts each
/// row by it to a [SheetRow] (ADR 63).
public final class WineList {

    /// Shopify writes all other fields only into the first row of a product with several variants.
    private static final Set<String> OF_EACH_VARIANT =
            Set.of(
                    "sku",
                    "barcode",
                    "lwin",
                    "price",
                    ProductSheet.INITIAL_STOCK,
                    "variant",
                    "variant2",
                    "variant3",
                    WineListLayout.SHOP_ID);

    /// The numbers that have a unit or other rules of their own. All others are read alike.
    private static final Set<String> SPECIAL_NUMBERS =
            Set.of("vintage", "bottleMl", "packSize", "abv");

    /// The fields for the price of one size, such as `price1500`, the usual bottle first.
    private static final List<String> PRICES_BY_SIZE =
            WineListLayout.LAYOUT.fields().stream()
                    .map(ImportField::name)
                    .filter(it -> it.matches("price\\d+"))
                    .toList();

    /// A row with several prices has these only for its first size.
    private static final Set<String> OF_FIRST_SIZE =
            Set.of("barcode", "lwin", ProductSheet.INITIAL_STOCK);

    private static final String PRICE = "price";
    private static final String HANDLE = "handle";

    private final MappedFile file;
    private final ImportOptions options;
    private final ImportMode mode;
    private final QuestionResolver questionResolver;
    private final TypeColumns types;
    private final TextColumns texts;
    private final BottlingColumns bottlings;
    private final AlcoholColumn alcohol;
    private final PriceColumn prices;
    private final UnmappedCellCheck unmapped;
    private final List<NumberColumn> numbers;
    private final List<String> priceFields;
    private final List<SheetRow> firstRows = new ArrayList<>();

    public WineList(
            MappedFile file,
            ImportOptions options,
            ImportMode mode,
            QuestionResolver questionResolver,
            ShopCurrency currency,
            @Nullable BigDecimal vatPercent,
            int thisYear) {
        this.questionResolver = questionResolver;
        this.file = file;
        this.options = options;
        this.mode = mode;
        this.priceFields = priceFields(file);
        this.types = new TypeColumns(file, questionResolver);
        this.texts = new TextColumns(file);
        this.bottlings = new BottlingColumns(file, mode, thisYear);
        this.alcohol = new AlcoholColumn(file);
        this.prices = new PriceColumn(file, currency, vatPercent, options, mode);
        this.unmapped = new UnmappedCellCheck(file, prices);
        this.numbers =
                ProductField.ALL.stream()
                        .filter(it -> file.has(it.name()) && !SPECIAL_NUMBERS.contains(it.name()))
                        .flatMap(it -> NumberColumn.of(file, it).stream())
                        .toList();
    }

    /// Returns the cells of a field's column that have a value. All prices count as one column.
    static List<String> values(MappedFile file, String field) {
        var fields = field.equals(PRICE) ? priceFields(file) : List.of(field);
        return file.allRows().stream()
                .flatMap(row -> fields.stream().map(row::get))
                .filter(it -> !it.isEmpty() && !WordParser.isPlaceholder(it))
                .toList();
    }

    /// Returns the cells of [#values] that a workbook stores as numbers.
    static Set<String> numericCells(MappedFile file, String field) {
        var fields = field.equals(PRICE) ? priceFields(file) : List.of(field);
        return fields.stream()
                .flatMap(it -> file.numericCells(it).stream())
                .collect(Collectors.toSet());
    }

    static List<String> priceFields(MappedFile file) {
        return Stream.concat(Stream.of(PRICE), PRICES_BY_SIZE.stream()).filter(file::has).toList();
    }

    /// Converts the rows one after the other, so that a large list is not held in memory twice.
    public void forEachRow(Consumer<SheetRow> action) {
        firstRows.clear();
        convert(file.allRows(), action.andThen(this::keepIfFirst));
    }

    /// Converts only as many rows as a preview needs, with room for headings among them.
    List<FileValues> readFirstRows() {
        convert(
                file.allRows().stream().limit(FileValues.ROWS_MAX * 4L).toList(),
                this::keepIfFirst);
        return firstValues();
    }

    /// They are complete when [#forEachRow] has returned.
    public List<FileValues> firstValues() {
        return firstRows.stream().map(WineValues::of).toList();
    }

    private void keepIfFirst(SheetRow row) {
        if (firstRows.size() < FileValues.ROWS_MAX && !row.isSkipped()) {
            firstRows.add(row);
        }
    }

    private void convert(List<MappedFile.Row> rows, Consumer<SheetRow> action) {
        Map<String, MappedFile.Row> firstVariants = new HashMap<>();
        var headings = new HeadingReader(file.titles(), questionResolver);
        boolean mayHaveHeadings =
                mode == ImportMode.GUIDED
                        && file.has("name")
                        && !file.has(HANDLE)
                        && !values(file, PRICE).isEmpty();
        // Only a product's first row has its name and status, so the other variants go with it.
        var skippedProducts =
                file.skippedRows().stream()
                        .filter(it -> !it.get(HANDLE).isEmpty() && !it.get("name").isEmpty())
                        .map(it -> it.get(HANDLE))
                        .collect(Collectors.toSet());
        for (var row : rows) {
            if ((row.get("name").isEmpty() && skippedProducts.contains(row.get(HANDLE)))
                    || (mayHaveHeadings && headings.take(row, action))) {
                continue;
            }
            var first =
                    row.get(HANDLE).isEmpty()
                            ? null
                            : firstVariants.putIfAbsent(row.get(HANDLE), row);
            if (first == null && !isEmptyExcept(row, "")) {
                readSizes(row, headings.completing(row), action);
            } else if (first == null) {
                reportIfNotBlank(row, action);
            } else if (!isEmptyExcept(row, HANDLE)) {
                UnaryOperator<String> completed =
                        field ->
                                row.get(field).isEmpty() && !OF_EACH_VARIANT.contains(field)
                                        ? first.get(field)
                                        : row.get(field);
                readSizes(row, completed, action);
            }
        }
    }

    /// A row with text only in ignored columns is no wine, and the merchant is told so.
    private static void reportIfNotBlank(MappedFile.Row row, Consumer<SheetRow> action) {
        row.cells().stream()
                .filter(it -> !it.isBlank())
                .findFirst()
                .ifPresent(text -> {
                    var remark = Code.SKIPPED.on("row", text, "has no text in an imported column");
                    action.accept(
                            new SheetRow(
                                    row.number(),
                                    Map.of("name", text),
                                    Map.of(),
                                    List.of(remark),
                                    row::get));
                });
    }

    /// Gives a wine for each size that has a price in a column of its own.
    private void readSizes(
            MappedFile.Row row, UnaryOperator<String> written, Consumer<SheetRow> action) {
        var priced = priceFields.stream().filter(it -> hasAmount(row.get(it))).toList();
        for (var price : priced.isEmpty() ? List.of(PRICE) : priced) {
            UnaryOperator<String> ofSize =
                    field ->
                            switch (field) {
                                case PRICE -> row.get(price);
                                case "bottleMl" -> price.substring(PRICE.length()) + "ml";
                                default ->
                                        OF_FIRST_SIZE.contains(field) && priced.indexOf(price) > 0
                                                ? ""
                                                : written.apply(field);
                            };
            action.accept(read(row, price.equals(PRICE) ? written : ofSize));
        }
    }

    private static boolean hasAmount(String cell) {
        return cell.chars().anyMatch(it -> it >= '1' && it <= '9');
    }

    /// Shopify adds a row with only the handle for each further picture of a product.
    private static boolean isEmptyExcept(MappedFile.Row row, String exception) {
        return WineListLayout.LAYOUT.fields().stream()
                .map(ImportField::name)
                .filter(field -> !field.equals(WineListLayout.PHOTOS))
                .allMatch(field -> field.equals(exception) || row.get(field).isEmpty());
    }

    /// Reads all cells of a wine, so that all its errors are named at once.
    private SheetRow read(MappedFile.Row source, UnaryOperator<String> written) {
        var row = new WrittenRow(source.number(), written, questionResolver, mode);
        ProductSheet.COLUMNS.stream()
                .filter(column -> file.has(column) || !written.apply(column).isEmpty())
                .forEach(column -> row.put(column, row.text(column)));
        row.putIfAny(ProductSheet.ID, source.get(WineListLayout.SHOP_ID).toLowerCase(Locale.ROOT));
        types.read(row);
        if (row.converted().isSkipped()) {
            return row.converted();
        }
        texts.read(row);
        StatusColumns.read(row);
        bottlings.read(row);
        alcohol.read(row);
        prices.read(row);
        numbers.forEach(column -> column.convert(row));
        unmapped.check(source, row);
        checkStock(row);
        checkDamage(source, row);
        questionResolver.recordResults(row.converted());
        return row.converted();
    }

    /// Shopify counts below zero when it has sold more than it had.
    private void checkStock(WrittenRow row) {
        var stock = ProductSheet.INITIAL_STOCK;
        if (row.cell(stock).startsWith("-") && mode != ImportMode.ALL_OR_NOTHING) {
            row.put(stock, 0);
            row.remark(stock, Code.IGNORED, "is negative, so the wine starts without stock");
        } else if (!Set.of("", "1").contains(row.cell("packSize"))
                && NumberParser.countsBottles(row.text(stock))) {
            row.reject(stock, "must count cases, because the wine is sold in cases");
        }
    }

    private void checkDamage(MappedFile.Row source, WrittenRow row) {
        source.fieldsWithLostLetters()
                .forEach(field ->
                        row.remark(
                                field,
                                Code.LOST_LETTERS,
                                "has letters that were lost when the file was saved"));
        if (!file.titles().isEmpty() && source.cells().size() > file.titles().size()) {
            var code = mode == ImportMode.ALL_OR_NOTHING ? Code.INVALID : Code.EXTRA_CELLS;
            row.remark("row", code, "", "has more cells than the file has columns");
        }
    }

    public MappedFile file() {
        return file;
    }

    public ImportOptions options() {
        return options;
    }

    public ImportMode mode() {
        return mode;
    }

    /// They are complete when [#forEachRow] has returned.
    public QuestionResolver readings() {
        return questionResolver;
    }
}
