package com.winemall.spreadsheets;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The fields of one kind of import.
///
/// @param name the key under which [ColumnTitles] lists the titles, such as `shipments`
/// @param variant tells apart the saved choices of layouts with one name; usually empty
/// @param fields the fields, in display order
/// @param rejectsLostLetters whether a file is rejected if a chosen cell has the replacement
///   character U+FFFD
/// @param asksAboutCancelledRows whether a file with a status column, or with rows that may be
///   cancelled, is rejected without `skipRows`
/// @param ownExport the shop's own workbook that this import reads back, if there is one
@RecordBuilder
public record ImportLayout(
        String name,
        String variant,
        List<ImportField> fields,
        boolean rejectsLostLetters,
        boolean asksAboutCancelledRows,
        @Nullable OwnExport ownExport)
        implements ImportLayoutBuilder.With {

    public static ImportLayout of(String name, ImportField... fields) {
        return new ImportLayout(name, "", List.of(fields), true, false, null);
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

    /// Returns the key under which the merchant's choices are saved.
    String key() {
        return name + variant;
    }

    boolean has(String field) {
        return fields.stream().anyMatch(it -> it.name().equals(field));
    }

    /// A workbook that the shop writes, and whose sheets and status column need no question.
    ///
    /// @param titles the translations of a title that only this workbook has
    /// @param otherSheets the translations of the names of the sheets that are not imported
    public record OwnExport(Set<String> titles, Set<String> otherSheets) {}
}
