package com.winemall.product.catalogue;

import com.winemall.contracts.ProductId;
import com.winemall.product.catalogue.ImportResult.ChangedCell;
import com.winemall.product.catalogue.ImportResult.Imported;
import com.winemall.product.catalogue.ImportResult.ImportedRow;
import com.winemall.product.catalogue.ImportResult.InvalidCell;
import com.winemall.product.catalogue.ImportResult.Refused;
import com.winemall.product.stock.ReviewStockHandler;
import com.winemall.starter.FreshIds;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Changes the products of rows that have an id or are recognised by [KnownWines], and creates the
/// others. If any row has an error, nothing is imported.
@Component
class ImportProducts {

    /// A change of these fields may trigger a reorder or affect an advertisement, so the stock is
    /// reviewed. Other changes do not need to lock the stock.
    private static final Set<String> STOCK_FIELDS =
            Set.of(
                    "reorderPoint",
                    "reorderQuantity",
                    "advertised",
                    "adManagerEmail",
                    "stockManagerEmail");

    /// For files with more rows than this, a timer writes the search terms later. Writing them at
    /// once would take longer than the gateway waits for the response.
    private static final int SMALL_FILE_MAX = 100;

    private final ProductSheet sheet;
    private final ProductRows rows;
    private final Products products;
    private final ReviewStockHandler reviewing;
    private final FreshIds ids;
    private final Clock clock;

    ImportProducts(
            ProductSheet sheet,
            ProductRows rows,
            Products products,
            ReviewStockHandler reviewing,
            FreshIds ids,
            Clock clock) {
        this.sheet = sheet;
        this.rows = rows;
        this.products = products;
        this.reviewing = reviewing;
        this.ids = ids;
        this.clock = clock;
    }

    /// @param isDryRun whether to report what would happen without storing anything
    @Transactional
    public ImportResult handle(List<SheetRow> file, boolean isDryRun) {
        List<InvalidCell> errors = new ArrayList<>(unknownColumns(file));
        var meant = identify(file, errors);
        var stored = rows.lock(meant.values());
        List<Planned> planned = new ArrayList<>();
        meant.forEach((row, id) -> {
            var before = stored.get(id.toString());
            if (row.hasId() && before == null) {
                errors.add(unknownId(row));
            } else {
                plan(row, id, before, errors, planned);
            }
        });
        if (!errors.isEmpty()) {
            return new Refused(errors);
        }
        if (!isDryRun) {
            store(planned);
        }
        return imported(planned, isDryRun);
    }

    /// Finds the product id for each row, and gives new products a new id. Rows with errors are
    /// left out.
    private Map<SheetRow, ProductId> identify(List<SheetRow> file, List<InvalidCell> errors) {
        var known = rows.known();
        Map<SheetRow, ProductId> meant = new LinkedHashMap<>();
        Map<ProductId, Integer> firstRows = new HashMap<>();
        for (var row : file) {
            var found =
                    row.hasId() ? Stream.ofNullable(row.id()).toList() : known.find(row.cells());
            if (row.hasId() && found.isEmpty()) {
                errors.add(unknownId(row));
            } else if (found.size() > 1) {
                errors.add(
                        new InvalidCell(
                                row.number(),
                                ProductSheet.ID,
                                "is needed: the shop has this wine as " + found));
            } else {
                var id = found.isEmpty() ? newId(row, known) : found.getFirst();
                var first = firstRows.putIfAbsent(id, row.number());
                if (known.isSkuOfAnother(row.cells(), id)) {
                    errors.add(new InvalidCell(row.number(), "sku", "is that of another wine"));
                } else if (first == null) {
                    meant.put(row, id);
                } else {
                    errors.add(
                            new InvalidCell(
                                    row.number(),
                                    row.hasId() ? ProductSheet.ID : "name",
                                    "is the same wine as in row " + first));
                }
            }
        }
        return meant;
    }

    private static InvalidCell unknownId(SheetRow row) {
        return new InvalidCell(row.number(), ProductSheet.ID, "is not that of a wine");
    }

    private ProductId newId(SheetRow row, KnownWines known) {
        var id = new ProductId(ids.next());
        Map<String, String> cells = new HashMap<>(row.cells());
        cells.put(ProductSheet.ID, id.toString());
        known.add(cells);
        return id;
    }

    private static List<InvalidCell> unknownColumns(List<SheetRow> file) {
        return file.stream()
                .flatMap(row -> row.cells().keySet().stream())
                .distinct()
                .filter(column -> !ProductSheet.COLUMNS.contains(column))
                .map(column -> new InvalidCell(1, column, "is not a column of wines"))
                .toList();
    }

    private void plan(
            SheetRow row,
            ProductId id,
            @Nullable Map<String, String> before,
            List<InvalidCell> errors,
            List<Planned> planned) {
        Map<String, String> cells = new LinkedHashMap<>(before == null ? Map.of() : before);
        // In a row without an id, an empty cell keeps the stored value, because a supplier's list
        // leaves out what only the merchant knows.
        row.cells()
                .forEach((column, cell) -> {
                    if (row.hasId() || !cell.isEmpty()) {
                        cells.put(column, cell);
                    }
                });
        if (before != null) {
            if (row.hasId() && !row.text(ProductSheet.INITIAL_STOCK).isEmpty()) {
                errors.add(
                        new InvalidCell(
                                row.number(),
                                ProductSheet.INITIAL_STOCK,
                                "is only for new wines; enter a receipt or a correction"));
            }
            cells.put(ProductSheet.INITIAL_STOCK, "0");
            if (KnownWines.sku(cells).equals(KnownWines.sku(before))) {
                cells.put("sku", before.getOrDefault("sku", ""));
            }
        }
        var product = sheet.product(row.number(), cells, errors);
        if (product != null) {
            planned.add(
                    new Planned(
                            row.number(),
                            id,
                            product,
                            before == null ? null : changes(before, sheet.cells(product))));
        }
    }

    private static List<ChangedCell> changes(
            Map<String, String> before, Map<String, String> after) {
        return ProductSheet.COLUMNS.stream()
                .filter(column -> !column.equals(ProductSheet.ID))
                .filter(column -> !Objects.equals(before.get(column), after.get(column)))
                .map(column -> new ChangedCell(column, before.get(column), after.get(column)))
                .toList();
    }

    /// Locks stocks in the order of their ids, as all transactions do.
    private void store(List<Planned> planned) {
        var now = clock.instant();
        var terms =
                planned.size() > SMALL_FILE_MAX
                        ? SearchTexts.Terms.BY_TIMER
                        : SearchTexts.Terms.NOW;
        planned.stream()
                .filter(Planned::isToStore)
                .sorted(Comparator.comparing(Planned::id))
                .forEach(row -> {
                    if (row.changes() == null) {
                        products.add(row.id(), row.product(), now, terms);
                    } else {
                        products.change(row.id(), ProductChange.to(row.product()), now, terms);
                    }
                    if (row.concernsStock()) {
                        reviewing.handle(row.id(), null);
                    }
                });
    }

    private static Imported imported(List<Planned> planned, boolean isDryRun) {
        var toStore = planned.stream().filter(Planned::isToStore).toList();
        int created = (int) toStore.stream().filter(row -> row.changes() == null).count();
        return new Imported(
                created,
                toStore.size() - created,
                planned.size() - toStore.size(),
                toStore.stream()
                        .map(row ->
                                new ImportedRow(
                                        row.number(),
                                        isDryRun && row.changes() == null ? null : row.id(),
                                        row.product().name(),
                                        row.product().vintage(),
                                        row.changes()))
                        .toList());
    }

    /// @param changes null for a new product
    private record Planned(
            int number, ProductId id, NewProduct product, @Nullable List<ChangedCell> changes) {

        boolean isToStore() {
            return changes == null || !changes.isEmpty();
        }

        boolean concernsStock() {
            return changes == null
                    || changes.stream().map(ChangedCell::field).anyMatch(STOCK_FIELDS::contains);
        }
    }
}
