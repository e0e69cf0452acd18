package com.winemall.product.pos;

import com.winemall.contracts.ProductId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The lines of an update, and how they relate to earlier files.
///
/// @param day the day whose reports the lines correct, if any
/// @param replaces whether the file takes the place of the day's report with this reference
/// @param replacedWines the wines that those reports may have
/// @param recordedLines the numbers of the lines that are recorded under other references
record IdentifiedFile(
        Map<ProductId, List<UpdateLine>> lines,
        @Nullable SalesDay day,
        Predicate<String> replaces,
        List<ProductId> replacedWines,
        Set<Integer> recordedLines) {

    /// For lines that their own references identify.
    static IdentifiedFile of(Map<ProductId, List<UpdateLine>> lines) {
        return partlyRecorded(lines, Set.of());
    }

    static IdentifiedFile partlyRecorded(
            Map<ProductId, List<UpdateLine>> lines, Set<Integer> recordedLines) {
        return new IdentifiedFile(lines, null, _ -> false, List.of(), recordedLines);
    }

    List<UpdateLine> linesOf(ProductId wine) {
        return lines.getOrDefault(wine, List.of());
    }
}
