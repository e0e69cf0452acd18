package com.winemall.user.imports;

import com.winemall.contracts.Language;
import com.winemall.starter.clients.api.user.ImportedAddress;
import com.winemall.user.domain.ConsentStatement;
import com.winemall.user.domain.EmailAddress;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a file says about one customer.
///
/// @param name the name, or null if the file has none
/// @param language the language, or null if the file has none
/// @param groups the group names
/// @param note the note; empty if the file has none
/// @param address the delivery address, or null if the file has none
/// @param consentAt when the customer agreed to marketing; null if the file does not show that
/// @param statement the merchant's statement, if it supplies the consent date
/// @param optedOutAt when the customer opted out of marketing; null if the file does not show that
/// @param saysNo whether a column about marketing says "no", which alone is no opt-out
/// @param hasUnknownAnswer whether a column about marketing has a value that is not understood
/// @param isInactive whether the file marks the customer as deleted, blocked or inactive
/// @param isSkipped whether the merchant skips the row, so that only its opt-out counts
record CustomerRow(
        int number,
        EmailAddress email,
        @Nullable String name,
        @Nullable Language language,
        List<String> groups,
        String note,
        @Nullable ImportedAddress address,
        @Nullable Instant consentAt,
        @Nullable ConsentStatement statement,
        @Nullable Instant optedOutAt,
        boolean saysNo,
        boolean hasUnknownAnswer,
        boolean isInactive,
        boolean isSkipped) {

    static CustomerRow skipped(
            int number, EmailAddress email, @Nullable Instant optedOutAt, boolean saysNo) {
        return new CustomerRow(
                number,
                email,
                null,
                null,
                List.of(),
                "",
                null,
                null,
                null,
                optedOutAt,
                saysNo,
                false,
                false,
                true);
    }

    boolean optsOut() {
        return optedOutAt != null;
    }

    /// Merges a later row with the same address. An opt-out, a "no", an unknown answer or an
    /// inactive mark in either row counts.
    CustomerRow and(CustomerRow later) {
        var optOut =
                Stream.of(optedOutAt, later.optedOutAt)
                        .filter(Objects::nonNull)
                        .max(Comparator.naturalOrder())
                        .orElse(null);
        boolean isUnknown = hasUnknownAnswer || later.hasUnknownAnswer;
        boolean hasNo = saysNo || later.saysNo;
        boolean mayAgree = optOut == null && !hasNo && !isUnknown;
        var consenting = consentAt == null ? later : this;
        return new CustomerRow(
                number,
                email,
                name == null ? later.name : name,
                language == null ? later.language : language,
                Stream.concat(groups.stream(), later.groups.stream()).distinct().toList(),
                note.isEmpty() ? later.note : note,
                address == null ? later.address : address,
                mayAgree ? consenting.consentAt : null,
                mayAgree ? consenting.statement : null,
                optOut,
                hasNo,
                isUnknown,
                isInactive || later.isInactive,
                isSkipped && later.isSkipped);
    }
}
