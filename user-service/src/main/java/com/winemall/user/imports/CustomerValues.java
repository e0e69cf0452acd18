package com.winemall.user.imports;

import com.winemall.spreadsheets.FileValues;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.starter.clients.api.user.ImportedAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Shows the first rows of a list of customers as [CustomerFile] has read them.
final class CustomerValues {

    private CustomerValues() {}

    /// A row that repeats an address is shown as unused, because the first one has its values.
    static List<FileValues> of(MappedFile file, List<CustomerRow> customers) {
        return file.firstRows().stream()
                .map(cells ->
                        customers.stream()
                                .filter(it -> it.number() == cells.number())
                                .findFirst()
                                .map(it -> of(cells, it))
                                .orElseGet(() -> FileValues.of(cells).with("email", null).build()))
                .toList();
    }

    private static FileValues of(MappedFile.Row cells, CustomerRow row) {
        var address = Optional.ofNullable(row.address());
        var values =
                FileValues.of(cells)
                        .with("email", row.email().value())
                        .with("name", row.name())
                        .with("language", row.language() == null ? null : row.language().code())
                        .with(
                                "groups",
                                row.groups().isEmpty() ? null : String.join(", ", row.groups()))
                        .with("note", row.note());
        // Only the merchant's declaration can make an undated "yes" a consent.
        if (consent(row) == null
                && cells.get("consentAt").isEmpty()
                && ConsentAnswer.of(cells.get("consent")) == ConsentAnswer.YES) {
            values.withOpenQuestion("consent");
        } else {
            values.with("consent", consent(row));
        }
        return values.with("consentAt", row.consentAt())
                .with(
                        "unsubscribedAt",
                        cells.get("unsubscribedAt").isEmpty() ? null : row.optedOutAt())
                .with("street", address.map(ImportedAddress::line1).orElse(null))
                .with("line2", address.map(ImportedAddress::line2).orElse(null))
                .with("postalCode", address.map(ImportedAddress::postalCode).orElse(null))
                .with("town", address.map(ImportedAddress::town).orElse(null))
                .with("country", address.map(ImportedAddress::country).orElse(null))
                .with("phone", address.map(ImportedAddress::phone).orElse(null))
                .build();
    }

    private static @Nullable Boolean consent(CustomerRow row) {
        if (row.consentAt() != null) {
            return true;
        }
        return (row.optsOut() || row.saysNo()) ? Boolean.FALSE : null;
    }
}
