package com.winemall.product.catalogue;

import com.winemall.product.catalogue.ImportResult.InvalidCell;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.CsvWriter;
import com.winemall.starter.web.ProblemException;
import jakarta.validation.Validator;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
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
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvSchema;

/// Products as a CSV file. Its columns are `id` and the fields of [NewProduct]. Several grapes have
/// semicolons between them.
@Component
class ProductSheet {

    static final String ID = "id";
    static final String INITIAL_STOCK = "initialStock";

    static final List<String> COLUMNS =
            Stream.concat(
                            Stream.of(ID),
                            Arrays.stream(NewProduct.class.getRecordComponents())
                                    .map(RecordComponent::getName))
                    .toList();

    private static final String GRAPES = "grapes";
    private static final String LWIN = "lwin";
    private static final int BATCH = 1_000;

    /// Spreadsheets round numbers with more digits than this. A longer LWIN is therefore written
    /// with a space, so that it is treated as text.
    private static final int DIGITS_MAX = 15;

    private static final CsvMapper CSV = new CsvMapper();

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
        var batch = products.next(null, BATCH);
        while (!batch.isEmpty()) {
            for (var cells : batch) {
                cells.computeIfPresent(LWIN, (_, lwin) -> spaced(lwin));
                file.row(COLUMNS.stream().map(cells::get).toArray());
            }
            batch = products.next(batch.getLast().get(ID), BATCH);
        }
        file.flush();
    }

    private static String spaced(String lwin) {
        return lwin.length() > DIGITS_MAX ? lwin.substring(0, 7) + " " + lwin.substring(7) : lwin;
    }

    /// Reads a file; rows without any text are left out.
    List<SheetRow> read(byte[] file) {
        List<SheetRow> rows = new ArrayList<>();
        int number = 1;
        try {
            var lines =
                    CSV.readerForMapOf(String.class)
                            .with(CsvSchema.emptySchema().withHeader())
                            .<Map<String, String>>readValues(text(file));
            while (lines.hasNext()) {
                number++;
                Map<String, String> cells = new LinkedHashMap<>();
                lines.next()
                        .forEach((column, cell) ->
                                cells.put(column.strip(), CsvWriter.textOf(cell.strip())));
                cells.remove("", "");
                if (!cells.values().stream().allMatch(String::isEmpty)) {
                    rows.add(new SheetRow(number, cells));
                }
            }
        } catch (JacksonException e) {
            throw invalid(
                    List.of(
                            new InvalidCell(
                                    number + 1,
                                    "row",
                                    "cannot be read: more cells than columns, or an open quote")));
        }
        return rows;
    }

    static ProblemException invalid(List<InvalidCell> errors) {
        return new ProblemException(
                CommonProblem.INVALID_REQUEST,
                "No row was imported. Correct the cells listed in errors",
                Map.of("errors", errors));
    }

    private static String text(byte[] file) {
        try {
            var text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(file)).toString();
            return text.startsWith("\uFEFF") ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            throw ProblemException.invalid("body", "must be UTF-8; save the file as \"CSV UTF-8\"");
        }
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
        cells.remove(INITIAL_STOCK);
        return cells;
    }

    private static String cell(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream().map(JsonNode::asString).collect(Collectors.joining("; "));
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
            } else if (column.equals(GRAPES)) {
                var grapes = fields.putArray(GRAPES);
                Arrays.stream(cell.split(";")).forEach(grapes::add);
            } else {
                fields.put(column, column.equals(LWIN) ? cell.replaceAll("\\s", "") : cell);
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
