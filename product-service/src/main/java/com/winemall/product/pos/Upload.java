package com.winemall.product.pos;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/// What the caller says about a file.
///
/// @param day the day of the rows without a date
/// @param reference the name of the file, or of its register if it has a day; may be empty
/// @param hasReceipts whether each row has a receipt number
record Upload(
        @Nullable LocalDate day,
        String reference,
        boolean hasReceipts,
        @Nullable EarlierFile earlierFile,
        @Nullable DayOfCount dayOfCount) {

    /// For lines of which the caller says nothing, such as those of a JSON request.
    static final Upload NONE = new Upload(null, "", false, null, null);

    @Nullable SalesDay salesDay() {
        return day == null ? null : new SalesDay(day, reference.strip());
    }

    /// Returns how the references of rows without a receipt number begin.
    String name() {
        var salesDay = salesDay();
        return salesDay == null ? reference : salesDay.prefix();
    }

    /// What a file does to the other files of its [SalesDay].
    enum EarlierFile {
        REPLACE,
        ADD
    }

    /// When the rows without a time happened, if their wine was counted on their day.
    enum DayOfCount {
        BEFORE,
        AFTER
    }
}
