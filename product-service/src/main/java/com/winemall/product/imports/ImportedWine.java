package com.winemall.product.imports;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.contracts.ProductId;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.product.wine.NewProduct;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.DigestUtils;

/// What an import has done to one wine.
///
/// @param formerCells the earlier text of each cell that the import has changed; null for a new
///   wine
/// @param storedCells the changed cells plus the size and price, as the import left them; null for
///   a new wine
/// @param fingerprint the hash of the wine's cells after the import. Unlike the time of the last
///   change, it matches again when a later import has been undone
record ImportedWine(
        ProductId id,
        @Nullable Map<String, String> formerCells,
        @Nullable Map<String, String> storedCells,
        String fingerprint) {

    /// A price is wrong for another size, so if one of these cells stays, all of them do.
    private static final Set<String> SIZE_AND_PRICE = Set.of("bottleMl", "packSize", "price");

    /// @param before the previous cells, or null for a new wine
    static ImportedWine of(ProductId id, @Nullable Map<String, String> before, NewProduct stored) {
        var after = ProductSheet.cells(id, stored);
        if (before == null) {
            return new ImportedWine(id, null, null, fingerprint(after, null));
        }
        var changed =
                ProductSheet.COLUMNS.stream()
                        .filter(column -> !Objects.equals(before.get(column), after.get(column)))
                        .toList();
        var former = cellsOf(before, changed.stream());
        return new ImportedWine(
                id,
                former,
                cellsOf(after, Stream.concat(changed.stream(), SIZE_AND_PRICE.stream())),
                fingerprint(after, former));
    }

    private static Map<String, String> cellsOf(Map<String, String> row, Stream<String> columns) {
        return columns.distinct()
                .collect(Collectors.toMap(it -> it, it -> row.getOrDefault(it, "")));
    }

    /// Returns the former cells that the wine does not have again.
    Map<String, String> notUndone(NewProduct now) {
        var cells = ProductSheet.cells(now);
        Map<String, String> former = new HashMap<>(Objects.requireNonNull(formerCells));
        former.entrySet().removeIf(it -> it.getValue().equals(cells.getOrDefault(it.getKey(), "")));
        return former;
    }

    /// Returns the former text of the cells that have not been changed since the import.
    Map<String, String> restorable(NewProduct now) {
        var former = notUndone(now);
        var stored = Objects.requireNonNull(storedCells);
        var cells = ProductSheet.cells(now);
        return without(
                former,
                stored.keySet().stream()
                        .filter(it -> !cells.getOrDefault(it, "").equals(stored.get(it)))
                        .filter(it ->
                                !cells.getOrDefault(it, "")
                                        .equals(Objects.requireNonNull(formerCells).get(it)))
                        .toList());
    }

    /// Returns the former cells without these columns, which stay as they are.
    static Map<String, String> without(Map<String, String> former, Collection<String> columns) {
        Map<String, String> remaining = new HashMap<>(former);
        columns.forEach(remaining::remove);
        if (columns.stream().anyMatch(SIZE_AND_PRICE::contains)) {
            SIZE_AND_PRICE.forEach(remaining::remove);
        }
        return remaining;
    }

    boolean isEdited(NewProduct now) {
        return !fingerprint.equals(fingerprint(ProductSheet.cells(id, now), formerCells));
    }

    /// The status counts only if the import has changed it, because a merchant often sees a mistake
    /// only after publishing.
    private static String fingerprint(
            Map<String, String> cells, @Nullable Map<String, String> former) {
        var sorted = new TreeMap<>(cells);
        if (former == null || !former.containsKey(ProductSheet.STATUS)) {
            sorted.remove(ProductSheet.STATUS);
        }
        return DigestUtils.md5DigestAsHex(sorted.toString().getBytes(UTF_8));
    }
}
