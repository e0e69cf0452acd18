package com.winemall.user.imports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Counts what an import does, and collects its remarks.
final class ImportReport {

    private static final int ROWS_NAMED_MAX = 100;

    private final Map<Remark, List<NamedRow>> remarks = new EnumMap<>(Remark.class);
    int added;
    int updated;
    int unchanged;
    int consents;

    void remark(Remark remark, int row, String email) {
        remarks.computeIfAbsent(remark, _ -> new ArrayList<>()).add(new NamedRow(row, email));
    }

    void remark(Remark remark, CustomerRow row) {
        remark(remark, row.number(), row.email().value());
    }

    void add(ImportReport batch) {
        added += batch.added;
        updated += batch.updated;
        unchanged += batch.unchanged;
        consents += batch.consents;
        batch.remarks.forEach(
                (remark, rows) -> rows.forEach(it -> remark(remark, it.row(), it.email())));
    }

    ImportedCustomers summary() {
        var all =
                remarks.entrySet().stream()
                        .map(it ->
                                new CustomerRemark(
                                        it.getKey(),
                                        it.getKey().skipsRow,
                                        it.getValue().size(),
                                        it.getValue().stream().limit(ROWS_NAMED_MAX).toList()))
                        .sorted(Comparator.comparing(it -> !it.skipped()))
                        .toList();
        return new ImportedCustomers(added, updated, unchanged, consents, all);
    }

    /// The result of a customer import.
    ///
    /// @param added the number of accounts created
    /// @param updated the number of existing accounts that received a group, note, name or
    ///   marketing preference
    /// @param unchanged the number of accounts left unchanged
    /// @param consents the number of marketing consents imported
    /// @param remarks the errors and warnings, grouped by code
    record ImportedCustomers(
            int added, int updated, int unchanged, int consents, List<CustomerRemark> remarks) {}

    /// The customer import rows that share an error or warning.
    ///
    /// @param remark the error or warning code
    /// @param skipped whether the rows were skipped, apart from any marketing opt-out
    /// @param count the number of affected rows
    /// @param rows the first 100 affected rows
    record CustomerRemark(Remark remark, boolean skipped, int count, List<NamedRow> rows) {}

    /// A row of a customer import.
    ///
    /// @param row the spreadsheet row number, starting at 1
    /// @param email the email address
    record NamedRow(int row, String email) {}
}
