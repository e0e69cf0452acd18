package com.winemall.spreadsheets;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A field that an import reads from one column of a file.
///
/// @param name the field name in the HTTP API. A column with this title is the first guess
/// @param titles further titles of its column, for those that [ColumnTitles] cannot list. If no
///   title of a file matches, its titles are compared again without digits and without what stands
///   in brackets, so that `Price` also finds `Price (EUR)`
/// @param shape the test that recognises the field's values, for a column that no title finds; null
///   if only titles count
@RecordBuilder
public record ImportField(
        String name,
        boolean isRequired,
        List<String> titles,
        @Nullable Shape shape,
        Content content)
        implements ImportFieldBuilder.With {

    /// A file cannot be imported unless a column is chosen for this field. Its cells may be empty.
    public static ImportField required(String name, String... titles) {
        return new ImportField(name, true, List.of(titles), null, Content.TEXT);
    }

    public static ImportField optional(String name, String... titles) {
        return new ImportField(name, false, List.of(titles), null, Content.TEXT);
    }

    /// Also guesses the only column in which most cells pass the test, whatever its title. This is
    /// for values that cannot be mistaken, such as email addresses.
    public ImportField recognisedBy(Predicate<String> test) {
        return withShape(new Shape(test, true));
    }

    /// Like [#recognisedBy], but only in a file without titles. This is for numbers, because a
    /// column of numbers under an unknown title may mean anything.
    public ImportField recognisedWithoutTitlesBy(Predicate<String> test) {
        return withShape(new Shape(test, false));
    }

    /// @param isUnmistakable whether it also counts in a column that has an unknown title
    public record Shape(Predicate<String> test, boolean isUnmistakable) {}

    /// Decides which spellings [MappedFile.Row#get] evens out, so that no import has to know them.
    public enum Content {
        TEXT,
        /// A date, a time or both, which may be a spreadsheet's serial number.
        DATE,
        /// A whole number, which may be written as `3.000`.
        QUANTITY
    }
}
