package com.winemall.product.imports.sheet;

import com.winemall.contracts.ProductId;
import com.winemall.product.catalogue.ProductRowRepository;
import com.winemall.product.wine.NewProduct;
import com.winemall.product.wine.ProductField;
import com.winemall.product.wine.ProductFieldBinder;
import com.winemall.spreadsheets.export.CsvWriter;
import jakarta.validation.Validator;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/// Products as a CSV file. Its columns are `id` and the fields of [NewProduct]. Several grapes,
/// pairings or scores have semicolons between them.
@Component
public class ProductSheet {

    public static final String ID = "id";
    public static final String INITIAL_STOCK = "initialStock";

    public static final String FOR_SALE = "forSale";
    public static final String STATUS = "status";
    static final String SCORES = "scores";

    /// Integrations may rely on the order of these columns, so any other field comes after them.
    private static final String FIRST_COLUMNS =
            """
            id name producer type country region grapes vintage nonVintage bottleMl packSize lwin abv
            price initialStock reorderPoint reorderQuantity advertised adManagerEmail stockManagerEmail
            description nameKo producerKo descriptionKo sku forSale barcode tastingNote tastingNoteKo
            pairings scores
            """;

    public static final List<String> COLUMNS =
            Stream.concat(
                            Stream.of(FIRST_COLUMNS.split("\\s")),
                            ProductField.ALL.stream().map(ProductField::name))
                    .distinct()
                    .toList();

    /// The columns that tell which wine and which bottling a product is.
    public static final List<String> IDENTITY =
            COLUMNS.subList(COLUMNS.indexOf("name"), COLUMNS.indexOf("lwin"));

    private static final int BATCH = 1_000;
    private static final List<String> LISTS =
            ProductField.ALL.stream()
                    .filter(it -> it.isList() && !Set.of(SCORES, Facts.COLUMN).contains(it.name()))
                    .map(ProductField::name)
                    .toList();
    private static final String LWIN = "lwin";
    private static final String BARCODE = "barcode";

    /// Spreadsheets round numbers with more digits than this. A longer LWIN is therefore written
    /// with a space, so that it is treated as text. So is a barcode, which would lose its leading
    /// zeros and be saved with an exponent.
    private static final int DIGITS_MAX = 15;

    private final ProductRowRepository products;
    private final ProductFieldBinder reader;
    private final JsonMapper json;

    public ProductSheet(ProductRowRepository products, Validator validator, JsonMapper json) {
        this.products = products;

        this.json = json.rebuild().enable(MapperFeature.ALLOW_COERCION_OF_SCALARS).build();
        this.reader = new ProductFieldBinder(this.json, validator);
    }

    /// Writes all products.
    public void write(OutputStream out) throws IOException {
        var file = new CsvWriter(out, String.join(",", COLUMNS));
        for (var rows = rows().iterator(); rows.hasNext(); ) {
            var cells = rows.next();
            cells.computeIfPresent(
                    LWIN, (_, lwin) -> lwin.length() > DIGITS_MAX ? spaced(lwin) : lwin);
            cells.computeIfPresent(BARCODE, (_, barcode) -> spaced(barcode));
            file.row(COLUMNS.stream().map(cells::get).toArray());
        }
        file.flush();
    }

    public KnownWines knownWines() {
        var knownWines = new KnownWines();
        rows().forEach(knownWines::add);
        return knownWines;
    }

    /// Reads all products in batches, so that the driver does not hold them all, and no database
    /// connection waits for a slow download.
    private Stream<Map<String, String>> rows() {
        return Stream.iterate(
                        products.next(null, BATCH),
                        batch -> !batch.isEmpty(),
                        batch -> products.next(batch.lastEntry().getKey(), BATCH))
                .flatMap(batch -> batch.entrySet().stream())
                .map(product -> cells(product.getKey(), product.getValue()));
    }

    private static String spaced(String digits) {
        return digits.substring(0, 7) + " " + digits.substring(7);
    }

    /// Returns the row of a stored product.
    public static Map<String, String> cells(ProductId id, NewProduct product) {
        var cells = cells(product);
        cells.put(ID, id.toString());
        return cells;
    }

    /// Returns the text of each field that is not empty.
    public static Map<String, String> cells(NewProduct product) {
        Map<String, String> cells = new HashMap<>();
        ProductFieldBinder.of(product)
                .removeNulls()
                .forEachEntry((field, value) -> cells.put(field, cell(value)));
        cells.put(SCORES, Scores.cell(product.wine().scores()));
        cells.put(Facts.COLUMN, Facts.cell(product.wine().facts()));
        cells.remove(INITIAL_STOCK);
        cells.values().removeIf(String::isEmpty);
        return cells;
    }

    private static String cell(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream()
                    .filter(JsonNode::isString)
                    .map(JsonNode::asString)
                    .collect(Collectors.joining("; "));
        }
        return value.isNumber()
                ? new BigDecimal(value.asString()).stripTrailingZeros().toPlainString()
                : value.asString();
    }

    /// Makes a product of the cells, and checks it like a new one.
    ///
    /// @param errors the list to which invalid cells are added
    /// @return null if a cell cannot be parsed
    public @Nullable NewProduct product(
            int row, Map<String, String> cells, List<InvalidCell> errors) {
        var fields = json.createObjectNode();
        cells.forEach((column, cell) -> {
            if (cell.isEmpty()) {
                fields.putNull(column);
            } else if (LISTS.contains(column)) {
                var names = fields.putArray(column);
                Arrays.stream(cell.split(";")).forEach(names::add);
            } else if (column.equals(Facts.COLUMN)) {
                fields.set(column, json.valueToTree(Facts.ofCell(cell)));
            } else if (column.equals(SCORES)) {
                Scores.ofCell(cell)
                        .ifPresentOrElse(
                                scores -> fields.set(SCORES, json.valueToTree(scores)),
                                () ->
                                        errors.add(
                                                new InvalidCell(
                                                        row,
                                                        SCORES,
                                                        "must be like \"James Suckling 95; Jancis Robinson 17.5/20\"")));
            } else {
                fields.put(
                        column,
                        column.equals(LWIN) || column.equals(BARCODE)
                                ? cell.replaceAll("\\s", "")
                                : cell);
            }
        });
        try {
            var product = reader.read(fields);
            for (var violation : reader.violations(product)) {
                var column = violation.field().replaceFirst("\\[.*", "");
                errors.add(new InvalidCell(row, column, violation.message()));
            }
            for (var violation : product.wine().bottling().contradictions()) {
                errors.add(new InvalidCell(row, violation.field(), violation.message()));
            }
            return product;
        } catch (JacksonException e) {
            var column = e.getPath().getFirst().getPropertyName();
            errors.add(new InvalidCell(row, column, "cannot be \"" + cells.get(column) + '"'));
            return null;
        }
    }
}
