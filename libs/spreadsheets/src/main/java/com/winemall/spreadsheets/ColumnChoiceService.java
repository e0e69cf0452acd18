package com.winemall.spreadsheets;

import com.winemall.spreadsheets.cells.DecimalMark;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.sql.Timestamp;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/// What an import uses to read a file by the merchant's choice of columns (ADR 63). A service gets
/// it with `@Import(ColumnChoiceService.class)`.
///
/// An import has two endpoints, which both take the file as their body and a [ColumnChoice] as
/// their query. The first returns [#preview], which the console's `FileImport` shows. The second
/// calls [#read], stores the rows, and calls [#save].
///
/// ```java
/// static final ImportLayout LAYOUT = ImportLayout.of("customers",
///         ImportField.required("email"), ImportField.optional("name"));
///
/// var file = choices.read(LAYOUT, choices.open(body, choice), choice);
/// file.rows().forEach(row -> add(row.number(), row.get("email"), row.get("name")));
/// choices.save(file);
/// ```
@Component
@Import(EmptyUploadAdvice.class)
public class ColumnChoiceService {

    /// The decisions about [RowGroup]s are saved beside the mapping, under the layout's name with
    /// this suffix: `-12:cancelled` is skipped, and `+3:void` is not.
    private static final String GROUPS = "#groups";

    /// The suffix under which the decimal mark of quantities is saved.
    private static final String MARK = "#mark";

    private final JdbcClient jdbc;
    private final Clock clock;

    ColumnChoiceService(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Parses the body of the current request. Its `Content-Type` may name the encoding.
    ///
    /// @throws ProblemException `INVALID_REQUEST` with a [FileError] if the file cannot be read
    public Spreadsheet open(byte[] body, ColumnChoice choice) {
        var attributes = (ServletRequestAttributes) RequestContextHolder.currentRequestAttributes();
        var type = attributes.getRequest().getHeader(HttpHeaders.CONTENT_TYPE);
        var declared = type == null ? null : MediaType.parseMediaType(type).getCharset();
        return SpreadsheetReader.read(
                body,
                choice.charset() == null && declared != null
                        ? choice.withCharset(declared.name())
                        : choice);
    }

    /// Shows how a file would be read, even if [#read] would reject it. It changes nothing.
    ///
    /// @param values a function that reads the first rows as the import does
    /// @throws ProblemException `INVALID_REQUEST` if the choice does not fit the file
    public FilePreview preview(
            ImportLayout layout,
            Spreadsheet sheets,
            ColumnChoice choice,
            Function<MappedFile, List<FileValues>> values) {
        var keys =
                Stream.concat(titleKeys(sheets), Stream.of(TitledSheet.keyWithoutTitles(sheets)));
        var file = ColumnMapping.map(layout, sheets, choice, saved(layout, keys));
        return FilePreview.of(file, savedDecisions(file), values);
    }

    /// A file without titles gets no saved choice here, because another file may have as many
    /// columns. [#preview] proposes that choice, so that the merchant sees its values first.
    ///
    /// @throws ProblemException `INVALID_REQUEST` if the choice does not fit the file, or leaves a
    ///   question open ([FileChecks])
    public MappedFile read(ImportLayout layout, Spreadsheet sheets, ColumnChoice choice) {
        return ColumnMapping.map(layout, sheets, choice, saved(layout, titleKeys(sheets)))
                .checked();
    }

    /// Saves the merchant's choice for later files with the same titles. A file without titles is
    /// known by the number of its columns.
    public void save(MappedFile file) {
        if (file.origin() == MappedFile.Origin.CHOSEN) {
            store(file.layout().key(), file, ColumnChoice.format(file.columns()));
        }
        var mark = file.choice().decimalMark();
        if (mark != null) {
            store(file.layout().key() + MARK, file, mark.name());
        }
        if (file.hasChosenGroups()) {
            var decisions =
                    file.decisionsAfter(savedDecisions(file)).entrySet().stream()
                            .map(it -> (it.getValue() ? "-" : "+") + it.getKey())
                            .collect(Collectors.joining(","));
            store(file.layout().key() + GROUPS, file, decisions);
        }
    }

    private Map<String, Boolean> savedDecisions(MappedFile file) {
        return jdbc
                .sql(
                        "select unnest(string_to_array(columns, ',')) from column_choice where layout = :layout and titles_hash = :titles")
                .param("layout", file.layout().key() + GROUPS)
                .param("titles", file.sheet().key())
                .query((row, _) -> row.getString(1))
                .list()
                .stream()
                .collect(Collectors.toMap(it -> it.substring(1), it -> it.startsWith("-")));
    }

    private void store(String layout, MappedFile file, String choice) {
        jdbc.sql(
                        """
                        insert into column_choice (layout, titles_hash, columns, chosen_at)
                        values (:layout, :titles, :columns, :now)
                        on conflict (layout, titles_hash)
                        do update set columns = excluded.columns, chosen_at = excluded.chosen_at
                        """)
                .param("layout", layout)
                .param("titles", file.sheet().key())
                .param("columns", choice)
                .param("now", Timestamp.from(clock.instant()))
                .update();
    }

    private static Stream<String> titleKeys(Spreadsheet sheets) {
        return sheets.topRows().stream().map(TitledSheet::fingerprint);
    }

    private SavedChoices saved(ImportLayout layout, Stream<String> keys) {
        var all = keys.toArray(String[]::new);
        return new SavedChoices(
                saved(layout.key(), all, String.class),
                saved(layout.key() + MARK, all, DecimalMark.class));
    }

    private <T> Map<String, T> saved(String layout, String[] keys, Class<T> type) {
        return jdbc.sql(
                        "select titles_hash, columns from column_choice where layout = :layout and titles_hash = any(:titles)")
                .param("layout", layout)
                .param("titles", keys)
                .query(RecordMapper.toMap(String.class, type));
    }
}
