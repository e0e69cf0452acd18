package com.winemall.product.imports;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A row of a list of wines that has faults or warnings.
///
/// @param row as a spreadsheet shows it
/// @param wine its name and vintage; empty if the row has no name
/// @param incomplete true if the row is kept as a draft in spite of its faults; otherwise absent
record RemarkedRow(
        int row, String wine, List<ImportRemark> remarks, @Nullable Boolean incomplete) {}
