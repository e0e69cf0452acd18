package com.winemall.spreadsheets;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.winemall.spreadsheets.export.XlsxWriter;
import com.winemall.starter.web.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.apache.poi.ss.usermodel.WorkbookFactory;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpreadsheetReaderTest {

    @ParameterizedTest
    @CsvSource({
        "UTF-8, Château 레드",
        "UTF-8, a~{b",
        "UTF-16, Château 레드",
        "x-UTF-16LE-BOM, Château 레드",
        "x-windows-949, 프랑스 보르도 지방의 레드 와인 한 병과 선물 상자 똠방",
        "x-windows-949, 이메일 등급 수량",
        "windows-1252, Château Cuvée Été",
        "windows-1252, Penfold’s",
        "windows-1252, COLEÇÃO",
        "windows-1252, Ànima",
        "windows-1252, Jürgen Groß aus Würzburg",
        "windows-1252, € 1 Cœur",
        "windows-1252, ½ bouteille d´Or"
    })
    void the_encoding_is_found(String encoding, String name) {
        var file = ("name,price\r\n" + name + ",12\r\n").getBytes(Charset.forName(encoding));

        assertThat(cells(file)).containsExactly(List.of("name", "price"), List.of(name, "12"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "x-windows-949"})
    void one_damaged_byte_spoils_only_its_own_cell(String encoding) {
        var file = "이름,가격\n레드 와인,1?".getBytes(Charset.forName(encoding));
        file[file.length - 1] = (byte) 0xff;

        assertThat(cells(file).getLast()).containsExactly("레드 와인", "1\uFFFD");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\t", ";", "|"})
    void the_separator_is_found_below_a_heading_and_among_decimal_commas(String separator) {
        var file =
                "Prices, net\nValid in March, April\n\nname/abv/price\nA/12,5/9,90\nB, C/13/8,50\n"
                        .replace("/", separator);

        assertThat(SpreadsheetReader.read(file.getBytes(UTF_8)).rows().getLast())
                .isEqualTo(new SpreadsheetReader.Row(6, List.of("B, C", "13", "8,50")));
    }

    @Test
    void quoted_cells_may_have_separators_and_line_breaks() {
        var file = "\uFEFF\"name\",note\r\nA,\"a; b; c\r\nd; \"\"e\"\"; f\"\r\nB,x\r\n";

        assertThat(SpreadsheetReader.read(file.getBytes(UTF_8)).rows())
                .containsExactly(
                        new SpreadsheetReader.Row(1, List.of("name", "note")),
                        new SpreadsheetReader.Row(2, List.of("A", "a; b; c\nd; \"e\"; f")),
                        new SpreadsheetReader.Row(3, List.of("B", "x")));
    }

    @Test
    void a_declared_separator_is_obeyed() {
        assertThat(SpreadsheetReader.read("sep=;\na,b,c;d".getBytes(UTF_8)).rows())
                .containsExactly(new SpreadsheetReader.Row(1, List.of("a,b,c", "d")));
    }

    @Test
    void guards_against_excel_are_removed_but_not_the_apostrophe_of_a_name() {
        var file = "=\"0123\",'0456,'=1,'A Vita,Cuve\u0301e\u00A0";

        assertThat(cells(file.getBytes(UTF_8)))
                .containsExactly(List.of("0123", "0456", "=1", "'A Vita", "Cuvée"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_numbers_of_a_workbook_keep_their_meaning(boolean isXlsx) throws IOException {
        record Case(double value, String format, String text) {}
        var cases =
                List.of(
                        new Case(681_234_567_890.0, "General", "681234567890"),
                        new Case(12_345_678_905.0, "000000000000", "012345678905"),
                        new Case(1_012_345_678, "0##\\-####\\-####", "01012345678"),
                        new Case(39_000, "\"₩\"#,##0", "39000"),
                        new Case(22.99, "0", "22.99"),
                        new Case(0.1 + 0.2, "0.00", "0.3"),
                        new Case(0.135, "0.0%", "13.5%"),
                        new Case(13.5, "0.0\"%\"", "13.5"),
                        new Case(45_352, "m/d/yy", "2024-03-01"),
                        new Case(45_352.375, "yyyy\"년\" m\"월\" d\"일\"", "2024-03-01 09:00:00"),
                        new Case(0.375, "h:mm", "09:00:00"),
                        new Case(9.4001e21, "0", "9.400100E+21"));
        var file = new ByteArrayOutputStream();
        try (var workbook = WorkbookFactory.create(isXlsx)) {
            workbook.createSheet("empty");
            var sheet = workbook.createSheet();
            var numbers = sheet.createRow(2);
            for (var it : cases) {
                var style = workbook.createCellStyle();
                style.setDataFormat(workbook.createDataFormat().getFormat(it.format()));
                var cell = numbers.createCell(cases.indexOf(it));
                cell.setCellValue(it.value());
                cell.setCellStyle(style);
            }
            var others = sheet.createRow(3);
            others.createCell(1).setCellValue(true);
            others.createCell(2).setCellFormula("D3*2");
            others.createCell(3).setCellFormula("\"레\"&\"드\"");
            others.createCell(4).setCellFormula("NA()");
            workbook.createSheet("later").createRow(9).createCell(0).setCellValue("not read");
            workbook.getCreationHelper().createFormulaEvaluator().evaluateAll();
            workbook.write(file);
        }

        assertThat(SpreadsheetReader.read(file.toByteArray()).rows())
                .extracting(SpreadsheetReader.Row::number, SpreadsheetReader.Row::cells)
                .containsExactly(
                        tuple(3, cases.stream().map(Case::text).toList()),
                        tuple(4, List.of("", "TRUE", "78000", "레드", "#N/A")));
    }

    @Test
    void a_workbook_of_twenty_thousand_rows_is_read() throws IOException {
        var file = new ByteArrayOutputStream();
        XlsxWriter.download(
                        "wines.xlsx",
                        ZoneId.of("UTC"),
                        "Shop",
                        writer -> {
                            writer.sheet(
                                    "wines",
                                    Stream.of("name", "producer", "price")
                                            .map(it -> new XlsxWriter.Column(it, 20))
                                            .toList());
                            for (int i = 1; i <= 20_000; i++) {
                                writer.row("Wine " + i, "Domaine Exemple", i);
                            }
                        })
                .getBody()
                .writeTo(file);

        assertThat(cells(file.toByteArray()))
                .hasSize(20_001)
                .endsWith(List.of("Wine 20000", "Domaine Exemple", "20000"));
    }

    @Test
    void a_compressed_file_is_read() throws IOException {
        var file = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(file)) {
            out.write("a;b".getBytes(UTF_8));
        }

        assertThat(cells(file.toByteArray())).containsExactly(List.of("a", "b"));
    }

    @Test
    void a_file_that_cannot_be_read_is_rejected_with_the_reason() throws IOException {
        var withPassword = new ByteArrayOutputStream();
        try (var container = new POIFSFileSystem()) {
            container.createDocument(new ByteArrayInputStream(new byte[8]), "EncryptedPackage");
            container.writeFilesystem(withPassword);
        }

        assertRejected(withPassword.toByteArray(), "PASSWORD");
        assertRejected("PK\3\4 cut off".getBytes(UTF_8), "UNREADABLE");
        assertRejected("name,price\nRosé,12".getBytes(UTF_16LE), "UNREADABLE");
        assertRejected("商品名,価格\n赤ワインのボトルです,1200".getBytes("Shift_JIS"), "UNREADABLE");
        assertRejected("<html><table>".getBytes(UTF_8), "WEB_PAGE");
        assertRejected("a,b\n\"c,d".getBytes(UTF_8), "OPEN_QUOTE");
    }

    @Test
    void the_header_and_a_heading_do_not_count_as_rows() {
        var rows = SpreadsheetReader.read(("Stock\nsku\n" + "a\n".repeat(50_000)).getBytes(UTF_8));

        assertThat(TitledSheet.of(rows, rows.rows().get(1)).body()).hasSize(50_000);
        assertExceeds(() -> TitledSheet.of(rows, rows.rows().getFirst()), 50_000, "50,000 rows");
        assertExceeds("a\n".repeat(60_000).getBytes(UTF_8), 50_000, "50,000 rows");
    }

    @Test
    void a_cell_after_the_last_column_is_rejected_unless_it_is_empty() {
        var full = "a,".repeat(256);

        assertThat(cells((full + " ,,").getBytes(UTF_8)).getFirst()).hasSize(256);
        assertExceeds((full + "b").getBytes(UTF_8), 256, "256 columns");
    }

    @Test
    void a_file_that_is_too_large_is_rejected_with_its_limit() throws IOException {
        var compressed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(compressed)) {
            out.write(new byte[16 * 1024 * 1024 + 1]);
        }
        var xls = new ByteArrayOutputStream();
        try (var workbook = WorkbookFactory.create(false)) {
            workbook.write(xls);
        }
        xls.write(new byte[8 * 1024 * 1024]);
        var xlsx = new ByteArrayOutputStream();
        XlsxWriter.download(
                        "wines.xlsx",
                        ZoneId.of("UTC"),
                        "Shop",
                        writer -> {
                            writer.sheet("wines", List.of(new XlsxWriter.Column("notes", 20)));
                            var noise = new Random(1);
                            for (int i = 0; i < 1_000; i++) {
                                writer.row(new BigInteger(2_000, noise).toString(36).repeat(50));
                            }
                        })
                .getBody()
                .writeTo(xlsx);

        assertExceeds(compressed.toByteArray(), 16, "16 MB of uncompressed content");
        assertExceeds(xls.toByteArray(), 8, "8 MB");
        assertExceeds(xlsx.toByteArray(), 16, "16 MB of uncompressed content");
    }

    private static void assertExceeds(byte[] file, int limit, String text) {
        assertExceeds(() -> SpreadsheetReader.read(file), limit, text);
    }

    private static void assertExceeds(ThrowingCallable reading, int limit, String text) {
        assertThatThrownBy(reading)
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        it ->
                                assertThat(it.members())
                                        .containsEntry("fileError", "TOO_LARGE")
                                        .containsEntry("fileLimit", limit)
                                        .extractingByKey("errors")
                                        .asString()
                                        .contains("has more than " + text));
    }

    private static void assertRejected(byte[] file, String error) {
        assertThatThrownBy(() -> SpreadsheetReader.read(file))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        it -> assertThat(it.members()).containsEntry("fileError", error));
    }

    private static List<List<String>> cells(byte[] file) {
        return SpreadsheetReader.read(file).rows().stream()
                .map(SpreadsheetReader.Row::cells)
                .toList();
    }
}
