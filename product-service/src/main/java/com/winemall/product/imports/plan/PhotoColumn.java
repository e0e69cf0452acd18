package com.winemall.product.imports.plan;

import com.winemall.contracts.ProductId;
import com.winemall.product.imports.columns.WineListLayout;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.product.imports.text.WordParser;
import com.winemall.product.photos.PhotoAddresses;
import com.winemall.spreadsheets.MappedFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/// The column with the addresses of photos. It is not a cell of a wine, so it takes no part in the
/// plan, and a wine that is otherwise unchanged gets its photos too.
public final class PhotoColumn {

    private PhotoColumn() {}

    /// Returns the addresses of each wine that has any, unless its row is left out.
    public static Map<ProductId, List<String>> addresses(
            MappedFile file, List<PlannedRow> planned) {
        if (!file.has(WineListLayout.PHOTOS)) {
            return Map.of();
        }
        Map<Integer, MappedFile.Row> rows = new HashMap<>();
        Map<String, List<String>> ofProducts = new HashMap<>();
        for (var row : file.rows()) {
            rows.put(row.number(), row);
            ofProducts
                    .computeIfAbsent(productOf(row), _ -> new ArrayList<>())
                    .addAll(in(row.get(WineListLayout.PHOTOS)));
        }
        Map<ProductId, List<String>> addresses = new LinkedHashMap<>();
        for (var wine : planned) {
            var row = rows.get(wine.number());
            if (row == null || wine.outcome() == PlannedRow.Outcome.SKIPPED) {
                continue;
            }
            // Shopify names the picture that shows a variant, such as the magnum.
            var named =
                    Stream.concat(
                                    in(row.under("Variant Image")).stream(),
                                    ofProducts.getOrDefault(productOf(row), List.of()).stream())
                            .distinct()
                            .limit(PhotoAddresses.PER_WINE_MAX)
                            .toList();
            if (!named.isEmpty()) {
                addresses.put(new ProductId(UUID.fromString(wine.after(ProductSheet.ID))), named);
            }
        }
        return Collections.unmodifiableMap(addresses);
    }

    /// Shopify lists the pictures of a product in all rows with its handle, and they belong to each
    /// of its variants.
    private static String productOf(MappedFile.Row row) {
        return row.get("handle").isEmpty() ? "row " + row.number() : "handle " + row.get("handle");
    }

    private static List<String> in(String cell) {
        return WordParser.isPlaceholder(cell) ? List.of() : PhotoAddresses.in(cell);
    }
}
