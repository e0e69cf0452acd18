package com.winemall.product.imports.plan;

import com.winemall.product.imports.sheet.KnownWines;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The [IncompleteWine]s that a row of a later list can complete by naming their SKU.
final class DraftsBySku {

    private static final List<String> REQUIRED = List.of("name", "type", "country", "price");

    private final Map<String, List<IncompleteWine>> bySku;

    DraftsBySku(List<IncompleteWine> drafts) {
        this.bySku =
                drafts.stream()
                        .filter(it -> !it.cell("sku").isEmpty())
                        .collect(Collectors.groupingBy(it -> KnownWines.sku(it.step().cells())));
    }

    /// Returns the drafts with the row's SKU that have something which the row lacks. Any other row
    /// replaces its draft, so that a corrected file keeps nothing of the wrong one.
    ///
    /// @param supplied the fields that the row or its list's options have a value for
    List<IncompleteWine> neededBy(Map<String, String> cells, Set<String> supplied) {
        return bySku.getOrDefault(KnownWines.sku(cells), List.of()).stream()
                .filter(draft ->
                        REQUIRED.stream()
                                .anyMatch(
                                        it -> !supplied.contains(it) && !draft.cell(it).isEmpty()))
                .toList();
    }
}
