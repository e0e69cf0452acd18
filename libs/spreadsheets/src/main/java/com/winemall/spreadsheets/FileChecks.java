package com.winemall.spreadsheets;

import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.ProblemException;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Rejects a file about which the console would still ask a question (ADR 63).
record FileChecks(MappedFile file) {

    /// @throws ProblemException `INVALID_REQUEST` if a required field has no column, or letters of
    ///   a chosen cell are lost. Also if it is open which sheets or rows count, or what a quantity
    ///   means
    void requireAll() {
        requireSheets();
        requireColumns();
        if (file.layout().rejectsLostLetters()) {
            requireLetters();
        }
        if (file.layout().asksAboutCancelledRows() && !file.hasChosenGroups()) {
            rejectCancelledRows();
        }
        if (file.choice().decimalMark() == null) {
            file.firstAmbiguousQuantity()
                    .ifPresent(it -> {
                        throw SpreadsheetError.AMBIGUOUS_QUANTITY.problemInRow(it.row());
                    });
        }
    }

    /// Whether the workbook has a sheet that would be left out without the caller's say.
    boolean needsSheets() {
        var otherSheets = ownExport().map(ImportLayout.OwnExport::otherSheets).orElse(Set.of());
        return file.choice().sheets() == null
                && file.sheet().file().sheets().stream()
                        .skip(1)
                        .anyMatch(it -> !otherSheets.contains(it.name()));
    }

    private void requireSheets() {
        if (needsSheets()) {
            var sheets =
                    file.sheet().file().sheets().stream()
                            .map(it -> it.number() + " (" + it.name() + ")")
                            .collect(Collectors.joining(", "));
            throw SpreadsheetError.SEVERAL_SHEETS.problemWithAdvice(
                    "choose among " + sheets + " with the parameter sheets");
        }
    }

    private void requireColumns() {
        var parameter = file.origin() == MappedFile.Origin.CHOSEN ? "columns" : "body";
        var missing =
                file.layout().fields().stream()
                        .filter(it -> it.isRequired() && !file.has(it.name()))
                        .map(it ->
                                new InvalidField(
                                        parameter,
                                        "must have a column for "
                                                + it.name()
                                                + ": give it that title, or choose it with the parameter columns"))
                        .toList();
        if (!missing.isEmpty()) {
            throw ProblemException.invalid(missing);
        }
    }

    private void requireLetters() {
        for (var row : file.rows()) {
            if (!row.fieldsWithLostLetters().isEmpty()) {
                throw SpreadsheetError.DAMAGED_TEXT.problemInRow(row.number());
            }
        }
    }

    /// They are not just skipped, because some programs cancel a row by adding a negative one.
    private void rejectCancelledRows() {
        boolean isForeign = ownExport().isEmpty();
        var groups = file.groups().toList();
        var cancelled = RowGroup.idsOf(groups.stream().filter(RowGroup::mayBeCancelled));
        var statuses = RowGroup.idsOf(groups.stream().filter(it -> it.isStatus() && isForeign));
        if (cancelled.isEmpty() && statuses.isEmpty()) {
            return;
        }
        var skipping =
                cancelled.isEmpty()
                        ? "name those that do not count in skipRows"
                        : "skip them with skipRows=" + cancelled;
        throw SpreadsheetError.CANCELLED_ROWS.problemWithAdvice(
                skipping
                        + ", or import all rows with an empty skipRows"
                        + (statuses.isEmpty() ? "" : ". The statuses are " + statuses));
    }

    private Optional<ImportLayout.OwnExport> ownExport() {
        return Optional.ofNullable(file.layout().ownExport())
                .filter(it -> !Collections.disjoint(it.titles(), file.titles()));
    }
}
