package com.winemall.spreadsheets;

import com.winemall.spreadsheets.cells.DecimalMark;
import java.util.Map;

/// What the merchant has chosen for earlier files, each by its [TitledSheet#key].
///
/// @param columns the column mappings, in the form of [ColumnChoice#columns]
record SavedChoices(Map<String, String> columns, Map<String, DecimalMark> decimalMarks) {

    static final SavedChoices NONE = new SavedChoices(Map.of(), Map.of());
}
