package com.winemall.product.pos;

/// A cell of a stock file that cannot be read.
///
/// @param cause `QUANTITY` if it is not a whole number, `TIME` if it is no time or lacks its date,
///   `DATE` if it is no date or contradicts the time, `AMBIGUOUS_DATE` if its date can mean several
///   days, or `RECEIPT` if it is too long or rounded
/// @param text the first 60 characters of the cell
record UnreadableCell(Cause cause, String text) {

    private static final int LENGTH_MAX = 60;

    static UnreadableCell of(Cause cause, String cell) {
        var start = cell.codePoints().limit(LENGTH_MAX).toArray();
        return new UnreadableCell(cause, new String(start, 0, start.length));
    }

    enum Cause {
        QUANTITY,
        TIME,
        DATE,
        AMBIGUOUS_DATE,
        RECEIPT
    }
}
