package com.winemall.product.imports.columns;

import com.winemall.spreadsheets.SpreadsheetReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Turns the export of WooCommerce into a plain list. There, `Attribute 1` is the country in one
/// row and the grape in the next, and a variation has only what differs from its parent.
final class WooCommerceExport {

    private static final Pattern ATTRIBUTE = Pattern.compile("Attribute \\d+ name");
    private static final int ATTRIBUTES_MAX = 40;
    private static final Set<String> NOT_INHERITED =
            Set.of("SKU", "GTIN, UPC, EAN, or ISBN", "Stock", "Regular price", "Sale price");

    private final List<String> titles;

    /// The columns with the names of attributes. Each is followed by that with the values.
    private final List<Integer> attributeColumns;

    private final List<String> attributes;

    private WooCommerceExport(List<String> titles, List<SpreadsheetReader.Row> body) {
        this.titles = titles;
        this.attributeColumns =
                IntStream.range(0, titles.size() - 1)
                        .filter(it -> ATTRIBUTE.matcher(titles.get(it)).matches())
                        .boxed()
                        .toList();
        this.attributes =
                body.stream()
                        .flatMap(row -> attributeColumns.stream().map(row::cell))
                        .filter(it -> !it.isEmpty())
                        .distinct()
                        .limit(ATTRIBUTES_MAX)
                        .toList();
    }

    /// Gives each attribute a column after the last one, and replaces each parent by its
    /// variations. Any other file is returned as it is.
    static List<SpreadsheetReader.Row> flattened(List<SpreadsheetReader.Row> sheet) {
        if (sheet.isEmpty()
                || !sheet.getFirst()
                        .cells()
                        .containsAll(List.of("Type", "Name", "Published", "Regular price"))) {
            return sheet;
        }
        var head = sheet.getFirst();
        var body = sheet.subList(1, sheet.size());
        var export = new WooCommerceExport(head.cells(), body);
        var titles = Stream.concat(head.cells().stream(), export.attributes.stream()).toList();
        return Stream.concat(
                        Stream.of(new SpreadsheetReader.Row(head.number(), titles)),
                        export.wines(body))
                .toList();
    }

    private Stream<SpreadsheetReader.Row> wines(List<SpreadsheetReader.Row> body) {
        Map<String, SpreadsheetReader.Row> parents = new HashMap<>();
        for (var row : body) {
            parents.put("id:" + cell(row, "ID"), row);
            parents.put(cell(row, "SKU"), row);
        }
        parents.remove("");
        var replaced =
                body.stream()
                        .flatMap(row -> Stream.ofNullable(parents.get(cell(row, "Parent"))))
                        .map(SpreadsheetReader.Row::number)
                        .collect(Collectors.toSet());
        return body.stream()
                .filter(row -> !replaced.contains(row.number()))
                .map(row -> completed(row, parents.get(cell(row, "Parent"))));
    }

    private SpreadsheetReader.Row completed(
            SpreadsheetReader.Row row, SpreadsheetReader.@Nullable Row parent) {
        var cells = cells(row);
        var inherited = parent == null ? List.<String>of() : cells(parent);
        for (int column = 0; column < inherited.size(); column++) {
            var title = column < titles.size() ? titles.get(column) : "";
            // A variation is no more public than its parent.
            boolean isParents =
                    cells.get(column).isEmpty()
                            || (title.equals("Published") && cells.get(column).equals("1"));
            if (isParents && !NOT_INHERITED.contains(title)) {
                cells.set(column, inherited.get(column));
            }
        }
        row.cells().stream().skip(titles.size()).forEach(cells::add);
        return new SpreadsheetReader.Row(row.number(), cells, row.fractions());
    }

    private List<String> cells(SpreadsheetReader.Row row) {
        List<String> cells =
                new ArrayList<>(Collections.nCopies(titles.size() + attributes.size(), ""));
        for (int column = 0; column < titles.size(); column++) {
            var text = row.cell(column).replace("\\n", "\n").replace("\\,", ",");
            // The stock of a variation is the word "parent" if the parent counts it.
            cells.set(column, text.equals("parent") ? "" : text);
        }
        for (int column : attributeColumns) {
            int attribute = attributes.indexOf(row.cell(column));
            if (attribute >= 0) {
                cells.set(titles.size() + attribute, cells.get(column + 1));
                cells.set(column, "");
                cells.set(column + 1, "");
            }
        }
        return cells;
    }

    private String cell(SpreadsheetReader.Row row, String title) {
        return row.cell(titles.indexOf(title));
    }
}
