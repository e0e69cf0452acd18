package com.winemall.order.orders.changes;

import java.util.Optional;
import java.util.regex.Pattern;

/// How far a client has read the changes.
///
/// @param epoch the database epoch; see
///   [com.winemall.starter.database.dataloss.DataLossService#readEpoch]
/// @param number the sequence number of the last change that the client received
record ChangeCursor(String epoch, long number) {

    private static final Pattern TEXT = Pattern.compile("([0-9a-f]+)-([0-9]{1,18})");

    static Optional<ChangeCursor> parse(String text) {
        var parts = TEXT.matcher(text);
        return parts.matches()
                ? Optional.of(new ChangeCursor(parts.group(1), Long.parseLong(parts.group(2))))
                : Optional.empty();
    }

    String text() {
        return epoch + "-" + number;
    }
}
