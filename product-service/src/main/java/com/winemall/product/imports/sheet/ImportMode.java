package com.winemall.product.imports.sheet;

/// The ways to import a list of wines (ADR 63).
public enum ImportMode {
    /// For integrations: one error rejects all rows, and nothing is completed or renamed.
    ALL_OR_NOTHING,
    /// For the merchant, who has seen a preview: rows with errors are left out, names give their
    /// vintage and size, and another vintage under a known number becomes a wine of its own.
    ROW_BY_ROW,
    /// Like [#ROW_BY_ROW], for the console: it always asks what the prices are for, reads headings
    /// between the rows, and keeps a row that lacks something as a draft (ADR 63).
    GUIDED
}
