package com.winemall.spreadsheets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.starter.web.ProblemException;
import java.nio.charset.Charset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColumnMappingTest {

    private static final ImportLayout LIST =
            ImportLayout.of(
                    "list",
                    ImportField.required("email", "Email address", "이메일")
                            .recognisedBy(it -> it.contains("@")),
                    ImportField.optional("bottles", "Quantité", "수량", "Qty")
                            .recognisedWithoutTitlesBy(it -> it.matches("\\d+")));

    @Test
    void the_titles_are_found_below_a_heading_and_the_other_columns_are_named() {
        var file =
                read(
                        "Bottles\n\nGrade,E-MAIL ADDRESS,quantite (75 cl),Empty,\n2,kim@example.com,6,,x\nTotal",
                        ColumnChoice.NONE);

        assertThat(file.rows())
                .map(it -> it.number() + " " + it.get("email") + " " + it.get("bottles"))
                .containsExactly("4 kim@example.com 6");
        assertThat(file.columnsSkipped()).containsExactly("Grade", "E");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "연락처,등급/kim@example.com,2|''",
                "email,Bottles 2026,Rating/kim@example.com,,2|''",
                "email,Bottles 2025,Bottles 2026/kim@example.com,1,2|''",
                "email,수량,Qty/kim@example.com,,2|2",
                "email,Qty,수량/kim@example.com,1,2|2",
                "kim@example.com,2|2",
                "kim@example.com,2,3|''"
            })
    void a_number_is_guessed_only_where_it_cannot_mean_something_else(String text, String bottles) {
        var row = read(text.replace('/', '\n'), ColumnChoice.NONE).rows().getFirst();

        assertThat(row.get("email")).isEqualTo("kim@example.com");
        assertThat(row.get("bottles")).isEqualTo(bottles);
    }

    @Test
    void a_choice_wins_over_a_saved_one_which_wins_over_a_guess() {
        var rows =
                SpreadsheetReader.read(
                        "Spring list\nemail,Qty,A,B\nkim@example.com,1,2,3".getBytes(UTF_8));
        var savedMappings =
                new SavedChoices(
                        Map.of(
                                TitledSheet.fingerprint(rows.rows().get(1)),
                                "email:1,bottles:3,removedField:2"),
                        Map.of());

        var chosen =
                ColumnMapping.map(
                        LIST, rows, new ColumnChoice(2, "email:1,bottles:4", null), savedMappings);
        var again = ColumnMapping.map(LIST, rows, ColumnChoice.NONE, savedMappings);

        assertThat(chosen.rows().getFirst().get("bottles")).isEqualTo("3");
        assertThat(again.rows().getFirst().get("bottles")).isEqualTo("2");
        assertThat(again.columnsSkipped()).containsExactly("Qty", "B");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1|bottles:2",
                "1|email:3",
                "1|email:1,price:2",
                "1|email:1,email:2",
                "1|email",
                "7|email:1"
            })
    void a_choice_that_does_not_fit_is_rejected(int titleRow, String columns) {
        assertThatThrownBy(() ->
                        read("a,b\nkim@example.com,1", new ColumnChoice(titleRow, columns, null)))
                .isInstanceOf(ProblemException.class);
    }

    @Test
    void lost_letters_count_only_in_chosen_columns() {
        var text = "email,note\nkim@example.com,Ch\uFFFDteau";
        var note = new ColumnChoice(1, "email:2", null);

        assertThat(read(text, ColumnChoice.NONE).rows()).hasSize(1);
        assertThatThrownBy(() -> read(text, note))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        it ->
                                assertThat(it.members())
                                        .containsEntry("fileError", "DAMAGED_TEXT")
                                        .containsEntry("fileRow", 2));
        assertThat(
                        ColumnMapping.read(
                                        LIST.checkingLostLettersByRow(),
                                        SpreadsheetReader.read(text.getBytes(UTF_8)),
                                        note)
                                .rows()
                                .getFirst()
                                .fieldsWithLostLetters())
                .containsExactly("email");
    }

    @ParameterizedTest
    @CsvSource({"김민아, true", "샤또 마고, true", "홍길동, true", "«Été» ···· àéîõ, false"})
    void a_cell_that_was_decoded_wrongly_is_not_imported(String text, boolean isGarbled) {
        var bytes = text.getBytes(Charset.forName(isGarbled ? "x-windows-949" : "windows-1252"));
        var cell = new String(bytes, Charset.forName("windows-1252"));
        var rows = SpreadsheetReader.read(("email,Qty\nkim@example.com," + cell).getBytes(UTF_8));

        var row =
                ColumnMapping.read(LIST.checkingLostLettersByRow(), rows, ColumnChoice.NONE)
                        .rows()
                        .getFirst();

        assertThat(row.fieldsWithLostLetters().contains("bottles")).isEqualTo(isGarbled);
    }

    private static MappedFile read(String text, ColumnChoice choice) {
        return ColumnMapping.read(LIST, SpreadsheetReader.read(text.getBytes(UTF_8)), choice);
    }
}
