package com.winemall.order.banktransfers.files;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A question about the rows of a bank's spreadsheet.
///
/// @param id the question ID, which is the same in each file with these columns
/// @param subject what is asked. `AMOUNT`: the direction of a positive amount. `VALUE`: the meaning
///   of a value in a direction, status or type column. `ROW`: whether rows with this text are
///   transfers, because they have no payer or look like a balance
/// @param column the column's header, or its letters if it has none; empty for `ROW`
/// @param value the cell's value or the row's words; may be empty
/// @param rows the number of rows that the answer applies to
/// @param required whether any of these rows has a positive amount, and so could become a payment
/// @param answer the given or saved answer, or the one that the file proves; absent while open
/// @param options the allowed answers. `CREDIT` is money received, and `BOOKED` leaves the
///   direction to the rest of the row. A row with any other answer is never a payment. `SKIP` is
///   for balances, totals and failed transactions
@RecordBuilder
public record StatementQuestion(
        String id,
        Subject subject,
        String column,
        String value,
        int rows,
        boolean required,
        @Nullable Meaning answer,
        List<Meaning> options)
        implements StatementQuestionBuilder.With {

    /// Combines the same question of two rows.
    StatementQuestion and(StatementQuestion other) {
        return with().rows(rows + other.rows).required(required || other.required).build();
    }

    public enum Subject {
        AMOUNT,
        VALUE,
        ROW
    }

    public enum Meaning {
        CREDIT,
        BOOKED,
        DEBIT,
        PENDING,
        REVERSAL,
        SKIP
    }
}
