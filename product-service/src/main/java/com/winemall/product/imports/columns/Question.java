package com.winemall.product.imports.columns;

import com.winemall.product.imports.columns.ColumnReading.ReadingOption;
import com.winemall.product.imports.sheet.ImportRemark;
import com.winemall.starter.secret.Sha256;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One decision about the reading of a column, which holds for all its rows (ADR 63).
///
/// @param id the question ID, which is the same in each file with this column or word, so that
///   answers can be remembered
/// @param presumed the answer that the file suggests; null if the merchant has to decide
/// @param isProven whether the file's values show the presumed answer, which then overrides the
///   answer for an earlier file
@RecordBuilder
public record Question(
        String id,
        String field,
        Kind kind,
        @Nullable String word,
        List<ReadingOption> options,
        @Nullable String presumed,
        boolean isProven)
        implements QuestionBuilder.With {

    /// The word says nothing about the field.
    static final String NONE = "NONE";

    /// The rows with the word are left out.
    static final String SKIP = "SKIP";

    private static final int ID_BYTES = 5;

    /// @param source the field in whose column the word stands
    static Question aboutWord(
            String field, String source, String word, List<?> meanings, @Nullable String presumed) {
        var options =
                ReadingOption.all(Stream.concat(meanings.stream(), Stream.of(NONE, SKIP)).toList());
        return new Question(
                id(field, Kind.WORD, source + " " + word),
                field,
                Kind.WORD,
                ImportRemark.shortened(word),
                options,
                presumed,
                false);
    }

    Question provenByValues() {
        return withIsProven(presumed != null);
    }

    List<String> answers() {
        return options.stream().map(ReadingOption::value).toList();
    }

    /// The id is short, because all answers travel in the query of one request.
    private static String id(String field, Kind kind, String subject) {
        return HexFormat.of()
                .formatHex(
                        Sha256.of(field + " " + kind + " " + subject.toLowerCase(Locale.ROOT)),
                        0,
                        ID_BYTES);
    }

    public enum Kind {
        DECIMAL_MARK,
        UNIT,
        /// Whether the price of a row that names a case is that of the case or of one bottle.
        PRICE_PER,
        WORD,
        /// Whether the prices include VAT.
        VAT,
        /// The number of bottles in the cases whose rows do not state it.
        CASE_SIZE,
        /// What the headings that the shop does not understand stand for.
        HEADINGS,
        /// Whether new wines without a type get the one that is proposed for them.
        PROPOSED_TYPES;

        /// @param title the header of the column that the question is about
        Question about(
                String field,
                String title,
                List<ReadingOption> options,
                @Nullable Object presumed) {
            var answer = presumed == null ? null : presumed.toString();
            return new Question(id(field, this, title), field, this, null, options, answer, false);
        }
    }
}
