package com.winemall.order.banktransfers;

import com.winemall.spreadsheets.FileFault;

/// Why a file cannot be read as a bank statement.
enum StatementFault implements FileFault {
    UNREADABLE_DATE("has a date that cannot be read: check the choice of columns"),
    UNREADABLE_AMOUNT("has an amount or a currency that cannot be read"),
    NOT_A_STATEMENT("is not a bank statement in the format camt.053"),
    DAMAGED_STATEMENT("is an incomplete or damaged bank statement: download it again"),
    TOO_MANY_TRANSFERS("has too many transfers: export a shorter period");

    private final String message;

    StatementFault(String message) {
        this.message = message;
    }

    @Override
    public String message() {
        return message;
    }
}
