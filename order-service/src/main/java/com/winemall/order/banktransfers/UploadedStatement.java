package com.winemall.order.banktransfers;

import java.util.List;

/// The result of a bank statement import.
///
/// @param matched the number of new transfers matched to an order
/// @param unmatched the number of new transfers without a matching order
/// @param notCounted the number of new transfers that cannot be recorded as payments
/// @param duplicates the number of transfers already imported from this or another file
/// @param secondTexts the number of already imported transfers for which this file has a different
///   text, which staff must review
/// @param heldOrders the number of orders put on hold because of a debit
/// @param refunds the number of new debits that the shop's own refunds explain
/// @param debits the number of debits skipped because they reference no order
/// @param pending the number of pending transfers skipped
/// @param otherRows the number of spreadsheet rows skipped because they have no date, or were
///   answered with `SKIP`
/// @param tooOld the number of transfers skipped because they were booked more than 90 days ago
/// @param onOtherAccounts the number of credits skipped because they went to another account and
///   reference no order
/// @param otherAccounts the accounts in the file other than the shop's bank transfer account
record UploadedStatement(
        int matched,
        int unmatched,
        int notCounted,
        int duplicates,
        int secondTexts,
        int heldOrders,
        int refunds,
        int debits,
        int pending,
        int otherRows,
        int tooOld,
        int onOtherAccounts,
        List<String> otherAccounts) {

    static final int ACCOUNTS_MAX = 10;
}
