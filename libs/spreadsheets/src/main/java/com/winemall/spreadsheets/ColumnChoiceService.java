package com.winemall.spreadsheets;

import java.sql.Timestamp;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// What an import uses to read a file by the merchant's choice of columns (ADR 63). A service gets
/// it with `@Import(ColumnChoiceService.class)`.
///
/// An import has two endpoints, which both take the file as their body and a [ColumnChoice] as
/// their query. The first returns [#preview], which the console's `FileImport` shows. The second
/// calls [#read], stores the rows, and calls [#save].
///
/// ```java
/// static final ImportLayout LAYOUT = ImportLayout.of("customers",
///         ImportField.required("email", "Email address", "이메일"),
///         ImportField.optional("name", "Full name", "이름"));
///
/// var file = choices.read(LAYOUT, SpreadsheetReader.read(body), choice);
/// file.rows().forEach(row -> add(row.number(), row.get("email"), row.get("name")));
/// choices.save(file);
/// ```
@Component
public class ColumnChoiceService {

    private final JdbcClient jdbc;
    private final Clock clock;

    ColumnChoiceService(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Shows how a file would be read, even if a required field has no column. It changes nothing.
    ///
    /// @throws ProblemException `INVALID_REQUEST` if the choice does not fit the file
    public FilePreview preview(
            ImportLayout layout, List<SpreadsheetReader.Row> rows, ColumnChoice choice) {
        return FilePreview.of(map(layout, rows, choice), ColumnMapping.top(rows));
    }

    /// @throws ProblemException `INVALID_REQUEST` if the choice does not fit the file, a required
    ///   field has no column, or letters of a chosen cell are lost
    public MappedFile read(
            ImportLayout layout, List<SpreadsheetReader.Row> rows, ColumnChoice choice) {
        return map(layout, rows, choice).checked();
    }

    /// Saves the merchant's choice for later files with the same titles. It does nothing if the
    /// columns were not chosen, or the file has no titles.
    public void save(MappedFile file) {
        if (file.origin() != MappedFile.Origin.CHOSEN || !file.sheet().hasTitles()) {
            return;
        }
        jdbc.sql(
                        """
                        insert into column_choice (layout, titles_hash, columns, chosen_at)
                        values (:layout, :titles, :columns, :now)
                        on conflict (layout, titles_hash)
                        do update set columns = excluded.columns, chosen_at = excluded.chosen_at
                        """)
                .param("layout", file.layout().name())
                .param("titles", TitledSheet.fingerprint(file.sheet().titles()))
                .param("columns", ColumnChoice.format(file.columns()))
                .param("now", Timestamp.from(clock.instant()))
                .update();
    }

    private MappedFile map(
            ImportLayout layout, List<SpreadsheetReader.Row> rows, ColumnChoice choice) {
        Map<String, String> savedMappings = new HashMap<>();
        jdbc.sql(
                        "select titles_hash, columns from column_choice where layout = :layout and titles_hash = any(:titles)")
                .param("layout", layout.name())
                .param(
                        "titles",
                        ColumnMapping.top(rows).stream()
                                .map(TitledSheet::fingerprint)
                                .toArray(String[]::new))
                .query(row -> {
                    savedMappings.put(row.getString("titles_hash"), row.getString("columns"));
                });
        return ColumnMapping.map(layout, rows, choice, savedMappings);
    }
}
