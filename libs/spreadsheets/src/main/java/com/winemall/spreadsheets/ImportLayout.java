package com.winemall.spreadsheets;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/// The fields of one kind of import.
///
/// @param name the key under which column mappings are saved, such as `shipments`
/// @param fields the fields, in display order
/// @param rejectsLostLetters whether a file is rejected if a chosen cell has the replacement
///   character U+FFFD
/// @param asksAboutCancelledRows whether a file with a group of rows that may be cancelled is
///   rejected without `skipRows`
@RecordBuilder
public record ImportLayout(
        String name,
        List<ImportField> fields,
        boolean rejectsLostLetters,
        boolean asksAboutCancelledRows)
        implements ImportLayoutBuilder.With {

    public static ImportLayout of(String name, ImportField... fields) {
        return new ImportLayout(name, List.of(fields), true, false);
    }

    /// For an import that leaves out single rows. It has to leave out, and name, each row that has
    /// [MappedFile.Row#fieldsWithLostLetters].
    public ImportLayout checkingLostLettersByRow() {
        return withRejectsLostLetters(false);
    }

    /// For a list of transactions that has no other check of their status.
    public ImportLayout askingAboutCancelledRows() {
        return withAsksAboutCancelledRows(true);
    }

    boolean has(String field) {
        return fields.stream().anyMatch(it -> it.name().equals(field));
    }
}
