package com.winemall.product.imports.columns;

import com.winemall.product.imports.sheet.ImportRemark.Code;
import com.winemall.product.imports.sheet.KnownWines;
import com.winemall.spreadsheets.MappedFile;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Ignores the SKUs that a list gives to different wines. Such a cell is a note like `new`, or a
/// mistake, so it identifies none of them. Vintages and sizes of one wine may share an SKU.
final class SkuColumn {

    private static final String FIELD = "sku";

    private final Set<String> shared = new HashSet<>();

    SkuColumn(MappedFile file) {
        Map<String, MappedFile.Row> firstRows = new HashMap<>();
        for (var row : file.rows()) {
            var sku = row.get(FIELD);
            var first = sku.isEmpty() ? null : firstRows.putIfAbsent(sku, row);
            if (first != null && KnownWines.isOtherWine(identity(first), identity(row))) {
                shared.add(sku);
            }
        }
    }

    void read(WrittenRow row) {
        if (row.isGuided() && shared.contains(row.text(FIELD))) {
            row.remark(
                    FIELD,
                    Code.IGNORED,
                    row.take(FIELD),
                    "is left out, because the file gives it to different wines");
        }
    }

    private static Map<String, String> identity(MappedFile.Row row) {
        return Stream.of("name", "producer", "type").collect(Collectors.toMap(it -> it, row::get));
    }
}
