package com.winemall.spreadsheets;

import java.util.List;

/// The fields of one kind of import.
///
/// @param name the key under which choices of columns are remembered, such as `shipments`
/// @param fields in the order in which the console shows them
/// @param refusesLostLetters whether a file is refused if a chosen cell has the replacement
///   character U+FFFD
public record ImportLayout(String name, List<ImportField> fields, boolean refusesLostLetters) {

    public static ImportLayout of(String name, ImportField... fields) {
        return new ImportLayout(name, List.of(fields), true);
    }

    /// For an import that leaves out single rows. It has to leave out, and name, each row that has
    /// [MappedFile.Row#fieldsWithLostLetters].
    public ImportLayout checkingLostLettersByRow() {
        return new ImportLayout(name, fields, false);
    }

    boolean has(String field) {
        return fields.stream().anyMatch(it -> it.name().equals(field));
    }
}
