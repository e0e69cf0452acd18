package com.winemall.product.imports;

import java.util.List;

/// A row of a list of wines that has faults or warnings.
///
/// @param row as a spreadsheet shows it
/// @param wine its name and vintage; empty if the row has no name
record RemarkedRow(int row, String wine, List<ImportRemark> remarks) {}
