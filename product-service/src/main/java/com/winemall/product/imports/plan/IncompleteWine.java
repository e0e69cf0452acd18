package com.winemall.product.imports.plan;

import com.winemall.product.imports.sheet.ImportRemark;
import com.winemall.product.imports.sheet.ImportRemark.Code;
import com.winemall.product.imports.sheet.KnownWines;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.product.imports.text.NumberParser;
import com.winemall.product.imports.text.Places;
import com.winemall.product.imports.text.ProducerNames;
import com.winemall.product.wine.WineStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A draft from a row that lacks something which every wine needs (ADR 63). It is no product yet,
/// so nothing can list or sell it.
///
/// @param importId the import ID, or null if that import is no longer retained
/// @param step the step that adds the wine once it has all its cells
/// @param remarks its errors name the fields that it lacks
/// @param photos the addresses that its row has named
public record IncompleteWine(
        @Nullable UUID importId, ImportStep step, List<ImportRemark> remarks, List<String> photos) {

    private static final Set<String> IDENTITY = Set.of("name", "vintage", "bottleMl", "packSize");

    /// A wine must not go on sale without these fields, or with a default in place of their cells.
    private static final List<String> ESSENTIAL =
            Stream.concat(IDENTITY.stream(), Stream.of("producer", "type", "country", "price"))
                    .toList();

    private static final Set<String> VISIBILITY =
            Set.of(ProductSheet.STATUS, ProductSheet.FOR_SALE, "archived");

    /// Removes the cells that cannot be read and that a wine can do without, and turns their errors
    /// into warnings.
    ///
    /// @return whether such a cell may hide the wine, so that a new one must not be published
    static boolean ignoreOptionalErrors(Map<String, String> cells, List<ImportRemark> remarks) {
        boolean mayBeHidden = !Collections.disjoint(missingFields(remarks), VISIBILITY);
        remarks.replaceAll(remark -> {
            var field = remark.field();
            if (!remark.error() || ESSENTIAL.contains(field)) {
                return remark;
            }
            cells.remove(field);
            return remark.ignored();
        });
        cells.entrySet()
                .removeIf(
                        it -> !ESSENTIAL.contains(it.getKey()) && it.getValue().contains("\uFFFD"));
        return mayBeHidden;
    }

    /// Returns the step without the cells that have errors. The name stays, because the merchant
    /// knows the draft by it.
    public static ImportStep withoutInvalidCells(ImportStep step, List<ImportRemark> remarks) {
        Map<String, String> cells = new HashMap<>(step.cells());
        if (ignoreOptionalErrors(cells, remarks)) {
            cells.put(ProductSheet.STATUS, WineStatus.DRAFT.name());
        }
        cells.putIfAbsent(ProductSheet.INITIAL_STOCK, "0");
        var missingFields = missingFields(remarks);
        cells.keySet().removeIf(it -> missingFields.contains(it) && !it.equals("name"));
        remarks.removeIf(it -> !it.error() && missingFields.contains(it.field()));
        return step.with(cells);
    }

    /// Whether an error leaves open which wine the row means.
    static boolean lacksIdentity(List<ImportRemark> remarks) {
        return !Collections.disjoint(missingFields(remarks), IDENTITY);
    }

    private static List<String> missingFields(List<ImportRemark> remarks) {
        return remarks.stream().filter(ImportRemark::error).map(ImportRemark::field).toList();
    }

    /// Fills in what the draft lacks, and a producer for which its name was taken. What the file
    /// has stated stays, so that one set of values can go to drafts that lack different things.
    public IncompleteWine with(Map<String, String> values) {
        Map<String, String> cells = new HashMap<>(step.cells());
        List<ImportRemark> open = new ArrayList<>();
        for (var remark : remarks) {
            var value = values.get(remark.field());
            if (value == null || !(remark.error() || remark.code() == Code.NO_PRODUCER)) {
                open.add(remark);
            } else if (remark.field().equals("vintage") && value.equals(NumberParser.NON_VINTAGE)) {
                cells.put("nonVintage", "true");
            } else {
                cells.put(remark.field(), value);
            }
        }
        if (values.containsKey("producer")) {
            ProducerNames.align(cells);
        }
        return new IncompleteWine(importId, step.with(cells), open, photos);
    }

    /// Whether a row with the draft's SKU names no other wine, vintage or size.
    boolean isDescribedBy(Map<String, String> row) {
        Map<String, String> stated = new HashMap<>(row);
        stated.keySet().removeAll(missingFields(remarks));
        return KnownWines.otherBottling(step.cells(), stated).isEmpty()
                && !KnownWines.isOtherWine(step.cells(), stated);
    }

    /// Gives a row what it lacks and the draft has, and the errors that neither resolves.
    void complete(Map<String, String> row, List<ImportRemark> remarksOfRow) {
        Set<String> stated = new HashSet<>(row.keySet());
        stated.addAll(missingFields(remarksOfRow));
        if (row.containsKey("vintage") || Boolean.parseBoolean(row.get("nonVintage"))) {
            stated.addAll(Set.of("vintage", "nonVintage"));
        }
        remarks.stream()
                .filter(it -> it.error() && !stated.contains(it.field()))
                .forEach(remarksOfRow::add);
        step.cells()
                .forEach((field, value) -> {
                    if (!stated.contains(field) && !field.equals(ProductSheet.ID)) {
                        row.put(field, value);
                    }
                });
    }

    /// Whether a row of a later list, which has the same name, agrees in all that both state.
    public boolean isReplacedBy(PlannedRow row) {
        return Stream.of("sku", "producer", "type", "vintage", "bottleMl", "packSize")
                        .filter(it -> !cell(it).isEmpty() && !row.after(it).isEmpty())
                        .allMatch(it -> cell(it).equals(row.after(it)))
                && Places.agree(cell("region"), row.after("region"));
    }

    public String cell(String field) {
        return step.cells().getOrDefault(field, "");
    }
}
