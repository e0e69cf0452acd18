package com.winemall.product.pos;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A line of a request, or a row of a file.
///
/// @param line its position, from 1
/// @param reference the reference that identifies a difference or a count among those of its wine
/// @param receiptKey the [ReceiptKey] of a file's row that has a receipt number
/// @param at when the units were sold or counted
/// @param unreadable the cell that makes the line invalid, if any
record UpdateLine(
        int line,
        WineNumber wine,
        int quantity,
        String reference,
        @Nullable String receiptKey,
        Instant at,
        @Nullable UnreadableCell unreadable) {}
