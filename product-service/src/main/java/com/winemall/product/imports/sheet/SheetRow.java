package com.winemall.product.imports.sheet;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// A row of a list of wines, with its values in the form of the shop's own file.
///
/// @param number the spreadsheet row number, starting at 1
/// @param cells the values, keyed by the columns of [ProductSheet]. A cell that cannot be read is
///   absent
/// @param inferred likely values that the row does not state. They only complete a new wine, and
///   each gives a warning
/// @param written a function that returns the text that the file has for a field
public record SheetRow(
        int number,
        Map<String, String> cells,
        Map<String, String> inferred,
        List<ImportRemark> remarks,
        UnaryOperator<String> written) {

    public static final Pattern UUID_FORMAT =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /// The field of questions and remarks about whether a row is a wine or a heading.
    public static final String KIND_FIELD = "heading";

    /// Whether the row is no wine, or may be none.
    public boolean isSkipped() {
        return remarks.stream()
                .anyMatch(it ->
                        it.code() == ImportRemark.Code.SKIPPED || it.field().equals(KIND_FIELD));
    }

    public boolean hasId() {
        return !text(ProductSheet.ID).isEmpty();
    }

    public String text(String column) {
        return cells.getOrDefault(column, "");
    }

    /// Whether the file has exactly what the shop has stored for the field. Such a cell is not
    /// interpreted, so that the shop's own file comes back unchanged whatever the merchant entered.
    /// This does not hold for a price, whose unit depends on the file, nor for `nonVintage`, which
    /// `NV` in the column of vintages overrides.
    public boolean matchesStored(Map<String, String> stored, String column) {
        return !column.equals("price")
                && !column.equals("nonVintage")
                && written.apply(column).equals(stored.get(column));
    }
}
