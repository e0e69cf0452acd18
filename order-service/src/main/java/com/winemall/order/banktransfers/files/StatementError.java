package com.winemall.order.banktransfers.files;

import com.winemall.spreadsheets.FileError;

/// Why a file cannot be read as a bank statement.
public enum StatementError implements FileError {
    UNREADABLE_DATE("has a date that cannot be read: check the choice of columns"),
    UNREADABLE_TIME("has a time that cannot be read: choose another column for time, or none"),
    UNREADABLE_AMOUNT(
            "lacks an amount, or has an amount or a currency that cannot be read: check the choice of columns"),
    UNCONFIRMED_ROW(
            "has a value or a direction whose meaning is unknown: answer the questions of POST /api/bank-statements/questions"),
    NOT_A_STATEMENT("is not a bank statement: download it as camt.053, CSV or Excel"),
    DAMAGED_STATEMENT("is an incomplete or damaged bank statement: download it again"),
    TOO_MANY_TRANSFERS("has too many transfers: export a shorter period");

    private final String message;

    StatementError(String message) {
        this.message = message;
    }

    @Override
    public String message() {
        return message;
    }
}
