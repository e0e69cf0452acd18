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
                                        it.getKey().leavesRowOut,
                                        it.getValue().size(),
                                        it.getValue().stream().limit(ROWS_NAMED_MAX).toList()))
                        .sorted(Comparator.comparing(it -> !it.leftOut()))
                        .toList();
        return new ImportedCustomers(added, updated, unchanged, consents, all);
    }

    /// @param added new accounts
    /// @param updated accounts that existed, and got a group, a note, a name or a decision about
    ///   advertising
    /// @param consents the consents to advertising that were imported
    record ImportedCustomers(
            int added, int updated, int unchanged, int consents, List<CustomerRemark> remarks) {}

    /// @param leftOut whether nothing of these rows was imported, except for a refusal
    /// @param rows the first hundred of them
    record CustomerRemark(Remark remark, boolean leftOut, int count, List<NamedRow> rows) {}

    /// @param row as a spreadsheet numbers it
    record NamedRow(int row, String email) {}
}
