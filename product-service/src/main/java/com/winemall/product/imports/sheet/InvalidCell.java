package com.winemall.product.imports.sheet;

/// A problem with one cell of an imported file.
///
/// @param row the spreadsheet row number, starting at 1
/// @param field the column name
/// @param message the problem description
public record InvalidCell(int row, String field, String message) {}
