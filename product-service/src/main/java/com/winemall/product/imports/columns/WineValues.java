package com.winemall.product.imports.columns;

import com.winemall.product.imports.sheet.ImportRemark;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.product.imports.sheet.SheetRow;
import com.winemall.spreadsheets.FileValues;

/// Shows a row of a [WineList] in the form of the shop's own file.
final class WineValues {

    private WineValues() {}

    static FileValues of(SheetRow row) {
        var values = FileValues.of(row.number(), row.written());
        for (var field : ProductSheet.COLUMNS) {
            var value = row.text(field).isEmpty() ? row.inferred().get(field) : row.text(field);
            if (value == null && isAskedAbout(row, field)) {
                values.withOpenQuestion(field);
            } else {
                values.with(field, value);
            }
        }
        return values.with(WineListLayout.PHOTOS, row.written().apply(WineListLayout.PHOTOS))
                .build();
    }

    private static boolean isAskedAbout(SheetRow row, String field) {
        return row.remarks().stream()
                .anyMatch(it ->
                        it.field().equals(field) && it.code() == ImportRemark.Code.OPEN_QUESTION);
    }
}
