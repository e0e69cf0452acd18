package com.winemall.user.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnMapping;
import com.winemall.spreadsheets.SpreadsheetReader;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CustomerValuesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Email,First name,Last name,Consent date,Street,Zip,City\nada@example.com,Ada,Adler,2026-03-25,Weg 1,01067,Dresden",
                "Kunden\n\nE-MAIL;VORNAME;NACHNAME;EINWILLIGUNG AM;STRASSE;PLZ;ORT\n;;\nada@example.com;Ada;Adler;25.03.2026;Weg 1;1067;Dresden",
                "Courriel|Nom|Prénom|Date de consentement|Rue|Code postal|Ville\nada@example.com|Adler|Ada|25/03/2026|Weg 1|01067|Dresden",
                "e-mailadres\tvoornaam\tachternaam\tconsentAt\tstraat\thuisnummer\tpostcode\tplaats\nada@example.com\tAda\tAdler\t46106\tWeg\t1\t01067\tDresden"
            })
    void a_preview_has_the_same_values_however_they_are_written(String file) {
        assertThat(valuesOf(file))
                .containsExactly(
                        "email TEXT ada@example.com",
                        "name TEXT Ada Adler",
                        "consent BOOLEAN true",
                        "consentAt INSTANT 2026-03-25T00:00:00Z",
                        "street TEXT Weg 1",
                        "postalCode TEXT 01067",
                        "town TEXT Dresden",
                        "country TEXT DE");
    }

    @Test
    void a_preview_marks_the_cells_that_give_no_value() {
        assertThat(
                        valuesOf(
                                "Email;Consent date;Street;Zip\nada@example.com;soon;Weg 1;ABC\nnobody;;;"))
                .containsExactly(
                        "email TEXT ada@example.com",
                        "consentAt UNUSED soon",
                        "street UNUSED Weg 1",
                        "postalCode UNUSED ABC",
                        "email UNUSED nobody");
    }

    @Test
    void an_undated_consent_awaits_the_declaration() {
        assertThat(valuesOf("Email;Newsletter\nada@example.com;yes"))
                .contains("consent OPEN_QUESTION yes");
    }

    private static List<String> valuesOf(String text) {
        var file =
                ColumnMapping.read(
                        CustomerFile.LAYOUT,
                        SpreadsheetReader.read(text.getBytes(UTF_8)),
                        ColumnChoice.NONE);
        var reader =
                new CustomerFile(
                        ZoneOffset.UTC,
                        "DE",
                        Instant.parse("2027-01-10T00:00:00Z"),
                        null,
                        new ImportReport());
        return CustomerValues.of(file, reader.read(file)).stream()
                .flatMap(it -> it.values().stream())
                .filter(it -> !it.text().isEmpty())
                .map(it -> it.field() + " " + it.kind() + " " + it.text())
                .toList();
    }
}
