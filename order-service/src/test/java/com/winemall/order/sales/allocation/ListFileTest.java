package com.winemall.order.sales.allocation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.order.sales.allocation.ListFile.Row;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnMapping;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.SpreadsheetReader;
import com.winemall.starter.web.ProblemException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListFileTest {

    private static final ListFile OF_TWO_WINES =
            new ListFile(
                    "/two",
                    List.of(
                            ImportField.optional("quantity", "Barolo"),
                            ImportField.optional("quantity2", "Chablis")));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kim@example.com\t3\nlee@example.com\t0\n",
                "kim@example.com,3\r\nlee@example.com,0",
                "\"Kim, Haneul\";kim@example.com;3\n\"Lee\";lee@example.com;0",
                "kim@example.com\t3\nlee@example.com, 0",
                "Kim;kim@example.com;3\nLee;lee@example.com;0,00",
                "kim@example.com 3\nlee@example.com  0",
                "3\t Kim Haneul \t kim@example.com\u00A0\n0\t\tlee@example.com"
            })
    void copied_cells_and_files_are_read_whatever_separates_them(String list) {
        assertThat(read(list))
                .containsExactly(
                        new Row(1, "kim@example.com", List.of(3)),
                        new Row(2, "lee@example.com", List.of(0)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void the_header_says_which_number_is_meant_and_rows_keep_their_numbers(String encoding) {
        var file =
                "\uFEFF이메일,2024,수량\n\nkim@example.com,12,3\n".getBytes(Charset.forName(encoding));

        assertThat(read(file)).containsExactly(new Row(3, "kim@example.com", List.of(3)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a@example.com\t12\t3",
                "a@example.com 12 3",
                "a@example.com\t1.5",
                "a@example.com\t-1",
                "a@example.com",
                "Email Address,Bottles 2026,MEMBER_RATING\na@example.com,,2"
            })
    void a_quantity_is_never_guessed(String list) {
        assertThat(read(list))
                .singleElement()
                .matches(row -> row.email().equals("a@example.com") && row.quantities().isEmpty());
    }

    @Test
    void a_korean_file_gets_its_bottles_from_their_column_and_never_from_the_grades() {
        var file =
                "이메일,등급,수량\nkim@example.com,1,2병\nlee@example.com,3,"
                        .getBytes(Charset.forName("x-windows-949"));

        assertThat(read(file))
                .containsExactly(
                        new Row(2, "kim@example.com", List.of(2)),
                        new Row(3, "lee@example.com", List.of()));
    }

    @Test
    void a_row_that_is_typed_below_pasted_ones_need_not_have_their_columns() {
        assertThat(read("Kim\tkim@example.com\t3\nlee@example.com 1"))
                .containsExactly(
                        new Row(1, "kim@example.com", List.of(3)),
                        new Row(2, "lee@example.com", List.of(1)));
    }

    @Test
    void a_first_row_with_a_mistyped_address_is_no_header() {
        assertThat(read("kim.example.com,3")).containsExactly(new Row(1, "", List.of(3)));
    }

    @Test
    void an_open_quote_is_rejected() {
        assertThatThrownBy(() -> read("\"kim@example.com,3\nlee@example.com,1"))
                .isInstanceOf(ProblemException.class);
    }

    @Test
    void without_titles_the_wines_follow_the_address_and_an_empty_cell_is_none() {
        assertThat(
                        ofTwoWines(
                                "a@example.com\t1\t2\nb@example.com\t\t3\nc@example.com\t4\t\nd@example.com 5 6"))
                .containsExactly(List.of(1, 2), List.of(0, 3), List.of(4, 0), List.of(5, 6));
    }

    @Test
    void the_title_of_a_wine_finds_its_column() {
        assertThat(ofTwoWines("Chablis,Email,Barolo\n1,a@example.com,2"))
                .containsExactly(List.of(2, 1));
    }

    @Test
    void no_number_is_guessed_if_there_are_too_few_or_too_many() {
        for (var list :
                List.of(
                        "Email,Barolo\na@example.com,2",
                        "Email,Red,White\na@example.com,1,2",
                        "a@example.com,1,2,3",
                        "a@example.com,1,x",
                        "a@example.com 1")) {
            assertThat(ofTwoWines(list)).as(list).containsExactly(List.of());
        }
    }

    @Test
    void a_skipped_group_gets_no_share() {
        var list = "kim@example.com,1,2,member\nlee@example.com,3,4,left";

        assertThat(ofTwoWines(list, new ColumnChoice(null, null, "4:left")))
                .containsExactly(List.of(1, 2));
    }

    static Stream<String> fields() {
        return OF_TWO_WINES.layout().fields().stream().map(ImportField::name);
    }

    @ParameterizedTest
    @MethodSource("fields")
    void changing_the_cell_of_a_field_changes_the_share(String field) {
        var file = "email,quantity,quantity2\nkim@example.com,3,4";
        var changed =
                Map.of(
                        "email",
                        file.replace("kim", "lee"),
                        "quantity",
                        file.replace("3", "5"),
                        "quantity2",
                        file.replace("4", "6"));

        assertThat(changed).containsKey(field);
        assertThat(read(OF_TWO_WINES, changed.get(field).getBytes(UTF_8), ColumnChoice.NONE))
                .isNotEqualTo(read(OF_TWO_WINES, file.getBytes(UTF_8), ColumnChoice.NONE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Zuteilung\n\nE-MAIL-ADRESSE;RANG;MENGE\n;;\nkim@example.com;1;3,00",
                "courriel|qté\nCourriel|Qté\nkim@example.com|3",
                "Aantal\tE-mailadres\n3.0\tkim@example.com"
            })
    void a_share_is_the_same_however_it_is_written(String list) {
        assertThat(read(list))
                .map(it -> it.email() + it.quantities())
                .containsExactly("kim@example.com[3]");
    }

    private static List<List<Integer>> ofTwoWines(String list) {
        return ofTwoWines(list, ColumnChoice.NONE);
    }

    private static List<List<Integer>> ofTwoWines(String list, ColumnChoice choice) {

        return read(OF_TWO_WINES, list.getBytes(UTF_8), choice).stream()
                .map(Row::quantities)
                .toList();
    }

    private static List<Row> read(String list) {
        return read(list.getBytes(UTF_8));
    }

    private static List<Row> read(byte[] file) {
        return read(ListFile.OF_ONE_WINE, file, ColumnChoice.NONE);
    }

    private static List<Row> read(ListFile list, byte[] file, ColumnChoice choice) {
        var sheets = SpreadsheetReader.read(file);
        return list.rows(sheets, ColumnMapping.read(list.layout(), ListFile.table(sheets), choice));
    }
}
