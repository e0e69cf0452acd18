package com.winemall.product.imports.columns;

import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.UnmappedColumns;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Asks about each cell of an unmapped column that contradicts the status or price of its row. The
/// question has no default, so the row does not go on sale until the merchant decides.
final class UnmappedCellCheck {

    private static final String STATUS = ProductSheet.STATUS;
    private static final List<String> HIDDEN = List.of("DRAFT", "ARCHIVED");

    private final UnmappedColumns columns;
    private final PriceColumn prices;

    /// Shopify writes the status only into the first row of a product with several variants.
    private final Map<String, MappedFile.Row> firstVariants = new HashMap<>();

    UnmappedCellCheck(MappedFile file, PriceColumn prices) {
        this.columns = new UnmappedColumns(file);
        this.prices = prices;
    }

    void check(MappedFile.Row source, WrittenRow row) {
        var handle = source.get("handle");
        var first = handle.isEmpty() ? source : firstVariants.computeIfAbsent(handle, _ -> source);
        var cells = Stream.of(source, first).distinct().flatMap(it -> columns.cells(it).stream());
        for (var cell : cells.distinct().toList()) {
            if (cell.marksInactive() && !HIDDEN.contains(row.cell(STATUS))) {
                row.ask(question(STATUS, cell, HIDDEN)).ifPresent(it -> row.put(STATUS, it));
            } else if (!row.text("price").isEmpty() && prices.isContradictedBy(cell)) {
                var _ = row.ask(question("price", cell, List.of()));
            }
        }
    }

    private static Question question(String field, UnmappedColumns.Cell cell, List<?> meanings) {
        return Question.aboutWord(field, "unmapped", cell.label(), meanings, null);
    }
}
