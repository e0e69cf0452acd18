package com.winemall.spreadsheets.export;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.spreadsheets.SpreadsheetReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.zip.ZipInputStream;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.dhatim.fastexcel.Workbook;
import org.junit.jupiter.api.Test;

/// `read-excel-file` 9.3.20 and the streaming reader of `exceljs` 4.4.0 unzip a workbook from its
/// start. They cannot read what fastexcel 0.20.2 writes through opczip 1.2.0
/// (`com.github.rzymek.opczip.Zip64Impl`): data descriptors with sizes of 64 bits, which the parts'
/// headers do not announce (PKWARE's APPNOTE.TXT, 4.3.9.2).
class XlsxWriterTest {

    /// The flag of a part whose sizes follow its data instead of standing in its header.
    private static final int DATA_DESCRIPTOR = 1 << 3;

    private static final List<XlsxWriter.Column> COLUMNS =
            List.of(new XlsxWriter.Column("우편번호", 20));

    @Test
    void each_part_has_its_sizes_in_its_header_and_the_sheets_come_last() throws IOException {
        List<String> names = new ArrayList<>();
        try (var zip = new ZipInputStream(new ByteArrayInputStream(workbook()))) {
            for (var part = zip.getNextEntry(); part != null; part = zip.getNextEntry()) {
                long announced = part.getSize();
                assertThat(part.getExtra()).isNull();
                assertThat(announced).as(part.getName()).isEqualTo(zip.readAllBytes().length);
                names.add(part.getName());
            }
        }

        assertThat(names)
                .contains("xl/workbook.xml", "xl/styles.xml")
                .endsWith("xl/worksheets/sheet1.xml", "xl/worksheets/sheet2.xml");
    }

    /// If this fails after an update of fastexcel, [XlsxPackage] may no longer be needed.
    @Test
    void fastexcel_alone_leaves_the_sizes_out_of_the_headers() throws IOException {
        var file = new ByteArrayOutputStream();
        try (var workbook = new Workbook(file, "Shop", null)) {
            workbook.newWorksheet("wines").value(0, 0, 1);
        }

        int flags = ByteBuffer.wrap(file.toByteArray()).order(ByteOrder.LITTLE_ENDIAN).getShort(6);

        assertThat(flags & DATA_DESCRIPTOR).isEqualTo(DATA_DESCRIPTOR);
    }

    @Test
    void cells_have_the_types_of_their_values() throws IOException {
        assertThat(SpreadsheetReader.read(workbook()).rows().getLast().cells())
                .containsExactly("04524", "2026-03-01 09:30:00", "2026-03-01", "22.9", "3");
    }

    @Test
    void deferred_rows_give_the_same_sheet() throws IOException {
        var deferred =
                workbook(file -> {
                    try (var rows = new DeferredRows()) {
                        mixedRows(rows);
                        file.sheet("Lines", COLUMNS);
                        rows.copyTo(file);
                    }
                });

        assertThat(shownCells(deferred)).isEqualTo(shownCells(mixedSheet()));
    }

    @Test
    void each_cell_keeps_its_format_among_others_and_beyond_the_rows_in_memory()
            throws IOException {
        var rows = shownCells(mixedSheet());

        assertThat(rows.subList(1, rows.size()))
                .hasSize(1_200)
                .containsOnly(
                        "1,234.50|와인 <&>|2026-03-01 09:30:00|7",
                        "1,234.50|2026-03-01|0.25",
                        "1,234.500|1234|1,234");
    }

    private static byte[] mixedSheet() throws IOException {
        return workbook(file -> {
            file.sheet("Lines", COLUMNS);
            mixedRows(file);
        });
    }

    private static void mixedRows(RowSink sheet) throws IOException {
        var amount = new BigDecimal("1234.50");
        for (int i = 0; i < 400; i++) {
            sheet.row(amount, "와인 <&>", Instant.parse("2026-03-01T00:30:00.9Z"), 7);
            sheet.row(amount, LocalDate.of(2026, 3, 1), null, 0.25);
            sheet.row(amount.setScale(3), 1234L, new BigDecimal("1234"));
        }
    }

    /// Returns the rows of the first sheet as Excel shows them.
    private static List<String> shownCells(byte[] workbook) throws IOException {
        var formatter = new DataFormatter(Locale.US);
        List<String> rows = new ArrayList<>();
        try (var file = new XSSFWorkbook(new ByteArrayInputStream(workbook))) {
            for (var row : file.getSheetAt(0)) {
                var cells = new StringJoiner("|");
                row.forEach(cell -> cells.add(formatter.formatCellValue(cell)));
                rows.add(cells.toString());
            }
        }
        return rows;
    }

    private static byte[] workbook() throws IOException {
        return workbook(file -> {
            file.sheet("주문", COLUMNS);
            file.row(
                    "04524",
                    Instant.parse("2026-03-01T00:30:00.9Z"),
                    LocalDate.of(2026, 3, 1),
                    new BigDecimal("22.90"),
                    3);
            file.sheet("Lines", COLUMNS);
        });
    }

    private static byte[] workbook(XlsxWriter.Contents contents) throws IOException {
        var out = new ByteArrayOutputStream();
        XlsxWriter.download("orders.xlsx", ZoneId.of("Asia/Seoul"), "Shop", contents)
                .getBody()
                .writeTo(out);
        return out.toByteArray();
    }
}
