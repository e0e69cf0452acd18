package com.winemall.product.imports.sheet;

import java.util.List;
import java.util.stream.Collectors;

/// An error or warning about one cell of a product import.
///
/// @param field the column name in the export format
/// @param code the error or warning code
/// @param error true for an error, false for a warning
/// @param value the original cell value, unless the code specifies otherwise
/// @param message an English explanation of what is allowed or what was done
public record ImportRemark(String field, Code code, boolean error, String value, String message) {

    private static final int VALUE_LENGTH_MAX = 100;

    /// Returns the warning that the wine is imported without this cell.
    public ImportRemark ignored() {
        return Code.IGNORED.on(field, value, "is left out, because it " + message);
    }

    public static String shortened(String value) {
        return value.codePoints()
                .limit(VALUE_LENGTH_MAX)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }

    public static boolean hasError(List<ImportRemark> remarks) {
        return remarks.stream().anyMatch(ImportRemark::error);
    }

    /// A row with an error is skipped, or becomes an `IncompleteWine`. A row that has only warnings
    /// is imported.
    public enum Code {
        MISSING(true),
        INVALID(true),
        OTHER_CURRENCY(true),
        LOST_LETTERS(true),
        UNKNOWN_ID(true),
        /// The row has no name, and no wine has its SKU, barcode or LWIN, which is the value.
        UNKNOWN_NUMBER(true),
        /// The value is the number of the earlier row.
        DUPLICATE(true),
        /// The shop has the wine more than once.
        AMBIGUOUS(true),
        /// The row would turn a wine into another one. The value is the name of that wine.
        OTHER_WINE(true),
        /// The row would change the vintage or the size of a wine that is offered or ordered.
        WINE_IN_USE(true),
        /// The wine was deleted, or its number was given to another one, while the import ran.
        CHANGED_MEANWHILE(true),
        /// The cell has several readings, and the merchant has not chosen one.
        OPEN_QUESTION(true),
        /// A word of the row says that it is no wine, or the merchant has chosen to leave it out.
        SKIPPED(true),
        UNLIKELY(false),
        CHECK_DIGIT(false),
        /// The name or another cell of the row states another value.
        CONTRADICTED(false),
        /// The row does not state the field. The value is what is assumed.
        INFERRED(false),
        /// The wine is imported without the value.
        IGNORED(false),
        UNKNOWN_COUNTRY(false),
        /// The wine's name is also taken as its producer.
        NO_PRODUCER(false),
        /// The row is another vintage or size of the wine with its `sku`. The value is the number
        /// that the new wine gets.
        NEW_NUMBER(false),
        /// The shop has the wine already, so the row's quantity does not change its stock.
        STOCK_KEPT(false),
        /// The row has more cells than the file has titles, so its cells may have slipped.
        EXTRA_CELLS(false);

        private final boolean isError;

        Code(boolean isError) {
            this.isError = isError;
        }

        public ImportRemark on(String field, String value, String message) {
            return new ImportRemark(field, this, isError, shortened(value), message);
        }
    }
}
