package com.winemall.order.banktransfers;

import java.util.List;

/// What has become of the rows of a statement. Only the first three numbers count new transfers.
///
/// @param known were stored before, from this or another file
/// @param tooOld were booked more than 90 days ago
/// @param onOtherAccounts were left out, because they went to another account and name no order
/// @param otherAccounts the accounts in the file that are not the one for transfers
record UploadedStatement(
        int matched,
        int unmatched,
        int notCounted,
        int known,
        int debits,
        int pending,
        int tooOld,
        int onOtherAccounts,
        List<String> otherAccounts) {

    static final int ACCOUNTS_MAX = 10;
}
