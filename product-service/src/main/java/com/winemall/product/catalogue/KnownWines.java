package com.winemall.product.catalogue;

import com.winemall.contracts.ProductId;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/// Finds the product for a row without an id: by the merchant's SKU, else by its LWIN, else by
/// name, producer and type. A match by LWIN or by name also needs the same vintage, bottle size and
/// pack size.
final class KnownWines {

    private static final int LWIN_OF_THE_WINE = 7;

    private final Map<List<String>, List<Known>> byKey = new HashMap<>();

    /// @param cells of a product, with its id
    void add(Map<String, String> cells) {
        var known =
                new Known(
                        new ProductId(UUID.fromString(cell(cells, ProductSheet.ID))),
                        sku(cells),
                        lwin(cells),
                        cell(cells, "type"));
        keys(cells).forEach(key -> byKey.computeIfAbsent(key, _ -> new ArrayList<>()).add(known));
    }

    /// @return empty for a new wine; several if the shop has the wine more than once
    List<ProductId> find(Map<String, String> cells) {

        for (var key : keys(cells)) {
            boolean isSku = key.getFirst().equals("sku");
            var found =
                    byKey.getOrDefault(key, List.of()).stream()
                            .filter(it -> isSku || it.agreesWith(cells))
                            .map(Known::id)
                            .toList();
            if (!found.isEmpty()) {
                return found;
            }
        }
        return List.of();
    }

    boolean isSkuOfAnother(Map<String, String> cells, ProductId id) {
        return byKey.getOrDefault(List.of("sku", sku(cells)), List.of()).stream()
                .anyMatch(it -> !it.id().equals(id));
    }

    private static boolean agree(String one, String other) {
        return one.isEmpty() || other.isEmpty() || one.equals(other);
    }

    /// Returns the lookup keys of a row, with the most reliable key first.
    private static List<List<String>> keys(Map<String, String> cells) {
        var bottling =
                String.join(
                        " ",
                        cell(cells, "vintage"),
                        cell(cells, "bottleMl", String.valueOf(Bottling.BOTTLE_ML_DEFAULT)),
                        cell(cells, "packSize", "1"));
        var name = folded(cell(cells, "name"));
        return Stream.of(
                        List.of("sku", sku(cells)),
                        List.of("lwin", lwin(cells), bottling),
                        List.of("name", name, folded(cell(cells, "producer")), bottling))
                .filter(key -> !key.get(1).isEmpty())
                .toList();
    }

    /// Returns the SKU without leading zeros if it is a number, because spreadsheets drop them.
    static String sku(Map<String, String> cells) {
        return cell(cells, "sku").replaceFirst("^0+(?=\\d+$)", "");
    }

    private static String lwin(Map<String, String> cells) {
        var lwin = cell(cells, "lwin");
        return lwin.substring(0, Math.min(lwin.length(), LWIN_OF_THE_WINE));
    }

    private static String folded(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFC)
                .toLowerCase(Locale.ROOT)
                .replaceAll("\\s", "");
    }

    private static String cell(Map<String, String> cells, String column) {
        return cells.getOrDefault(column, "");
    }

    private static String cell(Map<String, String> cells, String column, String ifEmpty) {
        var cell = cell(cells, column);
        return cell.isEmpty() ? ifEmpty : cell;
    }

    private record Known(ProductId id, String sku, String lwin, String type) {

        /// Compares SKU, LWIN and type where both sides have them. They tell wines of the same name
        /// apart, such as a red and a white Sancerre.
        boolean agreesWith(Map<String, String> cells) {
            return agree(sku, KnownWines.sku(cells))
                    && agree(lwin, KnownWines.lwin(cells))
                    && agree(type, cell(cells, "type"));
        }
    }
}
