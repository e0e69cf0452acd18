package com.winemall.product.catalogue;

import com.winemall.contracts.ProductId;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A row of a file of products.
///
/// @param number as a spreadsheet shows it; the header is row 1
/// @param cells by column
record SheetRow(int number, Map<String, String> cells) {

    private static final Pattern UUID_FORMAT =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    boolean hasId() {
        return !text(ProductSheet.ID).isEmpty();
    }

    /// @return null if the cell is empty or is not a UUID
    @Nullable ProductId id() {
        var id = text(ProductSheet.ID);
        return UUID_FORMAT.matcher(id).matches() ? new ProductId(UUID.fromString(id)) : null;
    }

    String text(String column) {
        return cells.getOrDefault(column, "");
    }
}
