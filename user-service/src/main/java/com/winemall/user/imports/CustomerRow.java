package com.winemall.user.imports;

import com.winemall.contracts.Language;
import com.winemall.user.member.EmailAddress;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a file says about one customer.
///
/// @param name null if the file has none
/// @param language null if the file has none
/// @param groups their names
/// @param note empty if the file has none
/// @param consentAt when the customer agreed to advertising; null if the file does not show that
/// @param refuses whether the file says that the customer does not want advertising
record CustomerRow(
        int number,
        EmailAddress email,
        @Nullable String name,
        @Nullable Language language,
        List<String> groups,
        String note,
        @Nullable Instant consentAt,
        boolean refuses) {

    /// Merges a later row with the same address. A refusal in either row counts.
    CustomerRow and(CustomerRow later) {
        boolean eitherRefuses = refuses || later.refuses;
        var consent = consentAt == null ? later.consentAt : consentAt;
        return new CustomerRow(
                number,
                email,
                name == null ? later.name : name,
                language == null ? later.language : language,
                Stream.concat(groups.stream(), later.groups.stream()).distinct().toList(),
                note.isEmpty() ? later.note : note,
                eitherRefuses ? null : consent,
                eitherRefuses);
    }
}
