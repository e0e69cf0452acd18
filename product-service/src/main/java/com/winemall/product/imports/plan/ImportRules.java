package com.winemall.product.imports.plan;

import com.winemall.contracts.ProductId;
import com.winemall.product.catalogue.ProductUsageRepository;
import com.winemall.product.imports.plan.ImportResult.ChangedCell;
import com.winemall.product.imports.sheet.ImportRemark;
import com.winemall.product.imports.sheet.ImportRemark.Code;
import com.winemall.product.imports.sheet.InvalidCell;
import com.winemall.product.imports.sheet.KnownWines;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.product.wine.NewProduct;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

/// Checks a step against the wine as it is now. This is done for the preview, and again when the
/// step is stored, because the shop goes on selling in between.
@Component
public class ImportRules {

    private final ProductSheet sheet;
    private final Predicate<ProductId> isOfferedOrOrdered;

    @Autowired
    ImportRules(ProductSheet sheet, ProductUsageRepository usage) {
        this(sheet, usage::isInUse);
    }

    ImportRules(ProductSheet sheet, Predicate<ProductId> isOfferedOrOrdered) {
        this.sheet = sheet;
        this.isOfferedOrOrdered = isOfferedOrOrdered;
    }

    /// Returns the wine as it would be after the step.
    ///
    /// @param before the previous cells, or null for a new wine
    /// @param remarks the list to which errors are added, at most one for each field
    /// @return null if the list has an error
    public @Nullable NewProduct apply(
            ImportStep step, @Nullable Map<String, String> before, List<ImportRemark> remarks) {
        Map<String, String> cells = new HashMap<>(before == null ? Map.of() : before);
        cells.putAll(step.cells());
        if (before != null) {
            cells.put(ProductSheet.INITIAL_STOCK, "0");
        }
        List<InvalidCell> errors = new ArrayList<>();
        var product = sheet.product(step.row(), cells, errors);
        errors.sort(Comparator.comparingInt(error -> ProductSheet.COLUMNS.indexOf(error.field())));
        for (var error : errors) {
            var value = cells.getOrDefault(error.field(), "");
            addError(
                    remarks,
                    value.isEmpty()
                            ? Code.MISSING.on(error.field(), "", "is needed")
                            : Code.INVALID.on(error.field(), value, error.message()));
        }
        if (product != null && before != null) {
            requireSameWine(step, before, product, remarks);
        }
        return ImportRemark.hasError(remarks) ? null : product;
    }

    List<ChangedCell> changes(Map<String, String> before, NewProduct product) {
        var after = ProductSheet.cells(product);
        return ProductSheet.COLUMNS.stream()
                .filter(column -> !column.equals(ProductSheet.ID))
                .filter(column ->
                        !before.getOrDefault(column, "").equals(after.getOrDefault(column, "")))
                .map(column -> new ChangedCell(column, before.get(column), after.get(column)))
                .toList();
    }

    /// A row without an id never turns a wine into another: suppliers keep a number from vintage to
    /// vintage, and the bottles in stock would get the new year. A row with an id may correct a
    /// wine that no customer relies on.
    private void requireSameWine(
            ImportStep step,
            Map<String, String> before,
            NewProduct product,
            List<ImportRemark> remarks) {
        var differences = KnownWines.differences(before, product.wine());
        if (differences.isEmpty() || (step.hasId() && !isOfferedOrOrdered.test(step.id()))) {
            return;
        }
        for (var column : differences) {
            addError(
                    remarks,
                    step.hasId()
                            ? Code.WINE_IN_USE.on(
                                    column,
                                    "",
                                    "cannot change, because the wine is offered or ordered; leave id and sku empty to add a new wine")
                            : otherWine(column, before));
        }
    }

    static ImportRemark otherWine(String column, Map<String, String> wine) {
        return Code.OTHER_WINE.on(
                column,
                KnownWines.label(wine),
                "differs from that of the wine with this sku, barcode or LWIN; give a new wine a number of its own");
    }

    /// An error replaces the warnings about its field.
    private static void addError(List<ImportRemark> remarks, ImportRemark error) {
        remarks.removeIf(it -> !it.error() && it.field().equals(error.field()));
        if (remarks.stream().noneMatch(it -> it.field().equals(error.field()))) {
            remarks.add(error);
        }
    }
}
