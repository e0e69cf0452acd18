package com.winemall.spreadsheets.cells;

/// The mark before the decimals of a number. The other mark separates thousands.
public enum DecimalMark {
    POINT('.', ','),
    COMMA(',', '.');

    final char decimal;
    final char grouping;

    DecimalMark(char decimal, char grouping) {
        this.decimal = decimal;
        this.grouping = grouping;
    }
}
