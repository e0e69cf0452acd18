package com.winemall.spreadsheets.export;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/// Takes the rows of a workbook's sheet.
public interface RowSink {

    /// An [Instant] becomes a time, a [LocalDate] a date, a [BigDecimal] an amount with all its
    /// decimals, another number a number, and anything else a text.
    void row(@Nullable Object... values) throws IOException;
}
