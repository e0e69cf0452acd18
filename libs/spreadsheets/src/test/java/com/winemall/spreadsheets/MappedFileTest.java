package com.winemall.spreadsheets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.winemall.spreadsheets.cells.DateReader;
import com.winemall.spreadsheets.cells.DecimalMark;
import com.winemall.spreadsheets.cells.NumberReader;
import com.winemall.starter.web.ProblemException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.poi.ss.usermodel.WorkbookFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The ways to write one list of sales. Each gives the same values, or an error that names its
/// cause.
class MappedFileTest {

    private static final ImportLayout SALES =
            ImportLayout.of(
                    "stock",
                    ImportField.required("sku"),
                    ImportField.required("quantity").withContent(ImportField.Content.QUANTITY),
                    ImportField.optional("time").withContent(ImportField.Content.DATE));

    private static final ColumnChoice NONE = ColumnChoice.NONE;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SKU,Qty,Time\nA,3,2027-01-04 14:15\nB,-1,2027-01-04 15:00",
                "sku\tQTY\tTIME\r\nA\t3.0\t4 JAN 2027 2:15 PM\r\nB\t1-\t4 jan 2027 3:00 pm",
                "Kasse 1, Januar\n\nARTIKELNUMMER;Menge;Uhrzeit\n;;\nA;3,00;04.01.2027 14:15\n\nB;1,00-;4.1.2027 15:00\n",
                "Code article|Qté|Heure\nA|3|2027/1/4 14h15\nCODE ARTICLE|QTÉ|HEURE\nB|−1|2027/1/4 15h00",
                "Tijd;Aantal;Artikelcode\n46391,59375;3;A\n46391,625;-1;B",
                "sep=;\n\"SKU\";\"Qty\";\"Time\"\n\"A\";\" 3 \";\"46391.59375\"\n\"B\";\"-1\";\"2027-01-04T16:00+01:00\""
            })
    void separators_case_dates_empty_rows_and_title_rows_change_no_value(String file) {
        var values =
                read(file, NONE).rows().stream()
                        .map(it ->
                                "%s %d %s"
                                        .formatted(
                                                it.get("sku"),
                                                NumberReader.wholeNumber(it.get("quantity"))
                                                        .orElseThrow(),
                                                DateReader.ANY_ORDER
                                                        .instant(it.get("time"), ZoneOffset.UTC)
                                                        .orElseThrow()));

        assertThat(values).containsExactly("A 3 2027-01-04T14:15:00Z", "B -1 2027-01-04T15:00:00Z");
    }

    @ParameterizedTest
    @CsvSource({
        "46391, 2027-01-04",
        "0.59375, 14:15:00",
        "12345, 12345",
        "99999, 99999",
        "0.0, 0.0",
        "20270104, 20270104"
    })
    void only_a_plausible_serial_number_in_a_date_column_becomes_a_date(String cell, String read) {
        var row = read("SKU;Qty;Time\n%1$s;1;%1$s".formatted(cell), NONE).rows().getFirst();

        assertThat(row.get("time")).isEqualTo(read);
        assertThat(row.get("sku")).isEqualTo(cell);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3.000|POINT|3",
                "3.000|COMMA|3000",
                "1,200|POINT|1200",
                "2,000-|COMMA|-2",
                "1,200|COMMA|1,200"
            })
    void a_quantity_with_two_readings_needs_the_decimal_mark(
            String cell, DecimalMark mark, String read) {
        var file = "SKU;Qty\nA;1\nB;" + cell;

        assertThat(rejection(file.getBytes(UTF_8), NONE))
                .containsEntry("fileError", "AMBIGUOUS_QUANTITY")
                .containsEntry("fileRow", 3);
        assertThat(read(file, NONE.withDecimalMark(mark)).rows().getLast().get("quantity"))
                .isEqualTo(read);
    }

    @Test
    void the_decimal_mark_is_asked_for_once() {
        var file = SpreadsheetReader.read("SKU;Qty\nA;3.000".getBytes(UTF_8));
        var saved =
                new SavedChoices(
                        Map.of(),
                        Map.of(TitledSheet.fingerprint(file.rows().getFirst()), DecimalMark.POINT));

        var first =
                FilePreview.of(
                        ColumnMapping.map(SALES, file, NONE, SavedChoices.NONE),
                        Map.of(),
                        _ -> List.of());
        var again = ColumnMapping.map(SALES, file, NONE, saved).checked();

        assertThat(first.quantityQuestion())
                .isEqualTo(
                        new FilePreview.QuantityQuestion(
                                "3.000", new BigDecimal("3"), new BigDecimal("3000"), null));
        assertThat(again.rows().getFirst().get("quantity")).isEqualTo("3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_numeric_cell_has_no_decimal_mark(boolean isXlsx) throws IOException {
        var file = workbook(isXlsx, "SKU;Qty\nA;=1.234\nB;2.000");

        var mapped = read(file, NONE.withDecimalMark(DecimalMark.COMMA));

        assertThat(mapped.rows()).map(it -> it.get("quantity")).containsExactly("1.234", "2000");
        assertThat(mapped.numericCells("quantity")).containsExactly("1.234");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_workbook_with_several_sheets_is_read_only_once_they_are_chosen(boolean isXlsx)
            throws IOException {
        var file = workbook(isXlsx, "SKU;Qty\nA;1", "", "Till 2\nsku;qty\nB;2", "Qty;SKU\n3;C");

        assertThat(rejection(file, NONE))
                .containsEntry("fileError", "SEVERAL_SHEETS")
                .extractingByKey("errors")
                .asString()
                .contains("1 (Sheet 1), 3 (Sheet 3), 4 (Sheet 4)");
        assertThat(sales(read(file, NONE.withSheets("3,1")))).containsExactly("2: 1 A", "5: 2 B");
        assertThat(sales(read(file, NONE.withSheets("4")))).containsExactly("2: 3 C");
        assertThat(rejection(file, NONE.withSheets("1,4")))
                .containsEntry("fileError", "DIFFERENT_SHEETS");
        assertThat(List.of("2", "5", "", "x"))
                .allSatisfy(it ->
                        assertThat(rejection(file, NONE.withSheets(it)).toString())
                                .contains("field=sheets"));
    }

    @Test
    void a_preview_lists_the_sheets_and_chooses_none() throws IOException {
        var file = SpreadsheetReader.read(workbook(true, "SKU;Qty\nA;1", "SKU;Qty\nB;2"));

        var preview =
                FilePreview.of(
                        ColumnMapping.map(SALES, file, NONE, SavedChoices.NONE),
                        Map.of(),
                        _ -> List.of());

        assertThat(preview.sheets())
                .containsExactly(
                        new FilePreview.FileSheet(1, "Sheet 1", null),
                        new FilePreview.FileSheet(2, "Sheet 2", null));
    }

    @Test
    void the_shops_own_workbook_needs_no_choice_unless_it_has_gained_a_sheet() throws IOException {
        var layout =
                SALES.askingAboutCancelledRows()
                        .withOwnExport(
                                new ImportLayout.OwnExport(Set.of("Own ID"), Set.of("Sheet 2")));
        var sales = "SKU;Qty;Status;Own ID\nA;1;Paid;x";
        var own = SpreadsheetReader.read(workbook(true, sales, "Lines"));
        var extended = SpreadsheetReader.read(workbook(true, sales, "Lines", sales));

        assertThat(sales(ColumnMapping.read(layout, own, NONE))).containsExactly("2: 1 A");
        assertThat(
                        new FileChecks(ColumnMapping.map(layout, extended, NONE, SavedChoices.NONE))
                                .needsSheets())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "ISO-8859-15, latin9, Cœur",
        "Shift_JIS, windows-31j, 赤ワインのボトルです",
        "UTF-16LE, UTF-16LE, Rosé",
        "windows-1252, ISO-8859-1, €uro",
        "UTF-16, windows-1252, Rosé"
    })
    void a_chosen_charset_is_obeyed_unless_the_file_has_a_byte_order_mark(
            String written, String chosen, String sku) {
        var file = "SKU;Qty\n%s;1".formatted(sku).getBytes(Charset.forName(written));

        assertThat(sales(read(file, NONE.withCharset(chosen)))).containsExactly("2: 1 " + sku);
        assertThat(rejection(file, NONE.withCharset("no such")).toString())
                .contains("field=charset");
    }

    @Test
    void a_chosen_separator_is_obeyed() {
        var choice =
                new ColumnChoice(0, "sku:1,quantity:2", null)
                        .withSeparator(CellSeparator.SEMICOLON);

        assertThat(sales(read("A,B,C;1\nD,E,F;2", choice)))
                .containsExactly("1: 1 A,B,C", "2: 2 D,E,F");
    }

    @Test
    void a_first_row_of_codes_is_no_header() {
        var file = read("AB12;x3\nCD34;x4", new ColumnChoice(null, "sku:1,quantity:2", null));

        assertThat(sales(file)).containsExactly("1: x3 AB12", "2: x4 CD34");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " \r\n", "\uFEFF", ";;\n;;"})
    void a_file_without_any_text_is_called_empty(String file) {
        assertThat(rejection(file.getBytes(UTF_8), NONE)).containsEntry("fileError", "EMPTY");
    }

    private static List<String> sales(MappedFile file) {
        return file.rows().stream()
                .map(it -> it.number() + ": " + it.get("quantity") + " " + it.get("sku"))
                .toList();
    }

    private static Map<String, Object> rejection(byte[] file, ColumnChoice choice) {
        return catchThrowableOfType(ProblemException.class, () -> read(file, choice)).members();
    }

    private static MappedFile read(String file, ColumnChoice choice) {
        return read(file.getBytes(UTF_8), choice);
    }

    private static MappedFile read(byte[] file, ColumnChoice choice) {
        return ColumnMapping.read(SALES, SpreadsheetReader.read(file, choice), choice);
    }

    /// @param sheets lines of cells with semicolons between them. A cell such as `=1.5` is numeric
    private static byte[] workbook(boolean isXlsx, String... sheets) throws IOException {
        var file = new ByteArrayOutputStream();
        try (var workbook = WorkbookFactory.create(isXlsx)) {
            for (var text : sheets) {
                var sheet = workbook.createSheet("Sheet " + (workbook.getNumberOfSheets() + 1));
                for (var line : text.lines().toList()) {
                    var row = sheet.createRow(sheet.getPhysicalNumberOfRows());
                    for (var value : line.split(";", -1)) {
                        var cell = row.createCell(row.getPhysicalNumberOfCells());
                        if (value.startsWith("=")) {
                            cell.setCellValue(Double.parseDouble(value.substring(1)));
                        } else {
                            cell.setCellValue(value);
                        }
                    }
                }
            }
            workbook.write(file);
        }
        return file.toByteArray();
    }
}
