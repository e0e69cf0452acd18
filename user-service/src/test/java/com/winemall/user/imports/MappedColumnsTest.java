package com.winemall.user.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnMapping;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.SpreadsheetReader;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A mapped column is used: changing its cell changes what the import does.
class MappedColumnsTest {

    /// Each field, with its cell in the first file and in the second.
    private static final List<String[]> CASES =
            """
            email|a@example.com|b@example.com
            name|Mina|Jun
            lastName|Kim|Lee
            language|de|fr
            groups|Club|Trade
            note|Barolo|Rioja
            consent|yes|no
            consentAt|2024-03-01|2024-03-02
            unsubscribedAt||2025-01-01
            company|Cave|Keller
            street|Ring|Markt
            houseNumber|1|2
            line2|Left|Right
            postalCode|55116|55118
            town|Mainz|Bingen
            country|DE|FR
            phone|0351 1|0351 2
            """
                    .lines()
                    .map(it -> it.split("\\|"))
                    .toList();

    static Stream<String> fields() {
        return CustomerFile.LAYOUT.fields().stream().map(ImportField::name);
    }

    @ParameterizedTest
    @MethodSource("fields")
    void changing_the_cell_changes_the_result(String field) {
        assertThat(CASES).as("the case of " + field).anyMatch(it -> it[0].equals(field));

        assertThat(read(field)).hasSize(1).isNotEqualTo(read(""));
    }

    private static List<CustomerRow> read(String changed) {
        var file =
                CASES.stream().map(it -> it[0]).collect(Collectors.joining(";", "", "\n"))
                        + CASES.stream()
                                .map(it -> it[0].equals(changed) ? it[2] : it[1])
                                .collect(Collectors.joining(";"));
        var mapped =
                ColumnMapping.read(
                        CustomerFile.LAYOUT,
                        SpreadsheetReader.read(file.getBytes(UTF_8)),
                        ColumnChoice.NONE);
        var now = Instant.parse("2026-12-01T00:00:00Z");
        return new CustomerFile(ZoneOffset.UTC, "DE", now, null, new ImportReport()).read(mapped);
    }
}
