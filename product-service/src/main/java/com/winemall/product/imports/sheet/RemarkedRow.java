package com.winemall.product.imports.sheet;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// An import row with errors or warnings.
///
/// @param row the spreadsheet row number, starting at 1
/// @param wine the wine name and vintage; empty if the row has no name
/// @param remarks the errors and warnings
/// @param incomplete true if the row is kept as a draft despite its errors; otherwise absent
public record RemarkedRow(
        int row, String wine, List<ImportRemark> remarks, @Nullable Boolean incomplete) {}
