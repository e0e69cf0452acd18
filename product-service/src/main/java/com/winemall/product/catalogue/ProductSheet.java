package com.winemall.product.catalogue;

import com.winemall.product.catalogue.ImportResult.InvalidCell;
import com.winemall.spreadsheets.CsvWriter;
import jakarta.validation.Validator;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
class ProductSheet {

    static final String ID = "id";
    static final String INITIAL_STOCK = "initialStock";

    static final String FOR_SALE = "forSale";
    static final String SCORES = "scores";
    static final List<String> COLUMNS =
            Stream.concat(
                            Stream.of(ID),
                            Arrays.stream(NewProduct.class.getRecordComponents())
                                    .map(RecordComponent::getName))
                    .toList();

    private static final List<String> LISTS = List.of("grapes", "pairings");
    private static final String LWIN = "lwin";
    private static final String BARCODE = "barcode";

    /// Spreadsheets round numbers with more digits than this. A longer LWIN is therefore written
    /// with a space, so that it is treated as text. So is a barcode, which would lose its leading
    /// zeros and be saved with an exponent.
    private static final int DIGITS_MAX = 15;

    private final ProductRows products;
    private final Validator validator;
    private final JsonMapper json;

    ProductSheet(ProductRows products, Validator validator, JsonMapper json) {
        this.products = products;
        this.validator = validator;
        this.json = json.rebuild().enable(MapperFeature.ALLOW_COERCION_OF_SCALARS).build();
    }

    /// Writes all products. They are read in batches, so that no database connection waits for a
    /// slow download.
    void write(OutputStream out) throws IOException {
        var file = new CsvWriter(out, String.join(",", COLUMNS));
        var batch = products.next(null, ProductRows.BATCH);
        while (!batch.isEmpty()) {
            for (var cells : batch) {
                cells.computeIfPresent(
                        LWIN, (_, lwin) -> lwin.length() > DIGITS_MAX ? spaced(lwin) : lwin);
                cells.computeIfPresent(BARCODE, (_, barcode) -> spaced(barcode));
                file.row(COLUMNS.stream().map(cells::get).toArray());
            }
            batch = products.next(batch.getLast().get(ID), ProductRows.BATCH);
        }
        file.flush();
    }

    private static String spaced(String digits) {
        return digits.substring(0, 7) + " " + digits.substring(7);
    }

    /// What the fields of a product look like in a row.
    Map<String, String> cells(NewProduct product) {
        Map<String, String> cells = new LinkedHashMap<>();
        json.<JsonNode>valueToTree(product)
                .properties()
                .forEach(field -> cells.put(field.getKey(), cell(field.getValue())));
        var bottling = product.bottling();
        cells.put("nonVintage", String.valueOf(bottling.nonVintage()));
        cells.put("bottleMl", String.valueOf(bottling.bottleMl()));
        cells.put("packSize", String.valueOf(bottling.packSize()));
        cells.put("advertised", String.valueOf(Boolean.TRUE.equals(product.advertised())));
        cells.put(FOR_SALE, String.valueOf(product.startsOnSale()));
        cells.remove(INITIAL_STOCK);
        if (product.scores() != null) {
            cells.put(SCORES, Scores.cell(product.scores()));
        }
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
    @Nullable NewProduct product(int row, Map<String, String> cells, List<InvalidCell> errors) {
        var fields = json.createObjectNode();
        cells.forEach((column, cell) -> {
            if (cell.isEmpty()) {
                fields.putNull(column);
            } else if (LISTS.contains(column)) {
                var names = fields.putArray(column);
                Arrays.stream(cell.split(";")).forEach(names::add);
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
            var product = json.treeToValue(fields, NewProduct.class);
            for (var violation : validator.validate(product)) {
                var column = violation.getPropertyPath().iterator().next().getName();
                errors.add(new InvalidCell(row, column, violation.getMessage()));
            }
            for (var wrong : product.bottling().contradictions()) {
                errors.add(new InvalidCell(row, wrong.field(), wrong.message()));
            }
            return product;
        } catch (JacksonException e) {
            var column = e.getPath().getFirst().getPropertyName();
            errors.add(new InvalidCell(row, column, "cannot be \"" + cells.get(column) + '"'));
            return null;
        }
    }
}
