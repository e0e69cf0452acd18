package com.winemall.spreadsheets;

import com.winemall.starter.web.Download;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// Writes a workbook row by row. Unlike those of a CSV file, its cells have types: a post code
/// keeps its first 0, and a time can be filtered by month.
public final class XlsxWriter {

    public static final String TYPE =
            "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    /// The width of all columns, in characters. Excel shows a time in a narrower column as `###`.
    private static final int WIDTH = 20;

    private static final int ROWS_IN_MEMORY = 1_000;

    private final Workbook workbook;
    private final ZoneId zone;
    private @Nullable Worksheet sheet;
    private int row;

    /// @param zone of the times that are shown
    public XlsxWriter(OutputStream out, ZoneId zone) {
        this.workbook = new Workbook(out, "WineMall", null);
        this.zone = zone;
    }

    /// The answer to a request for a file.
    public static ResponseEntity<StreamingResponseBody> download(
            String name, StreamingResponseBody file) {
        return Download.of(name, MediaType.parseMediaType(TYPE), file);
    }

    /// Finishes the previous sheet, if there is one, and begins a new one.
    ///
    /// @param header the names of the columns, with commas between them
    public void sheet(String name, String header) throws IOException {
        if (sheet != null) {
            sheet.finish();
        }
        var next = workbook.newWorksheet(name);
        var columns = header.split(",", -1);
        for (int column = 0; column < columns.length; column++) {
            next.width(column, WIDTH);
            next.inlineString(0, column, columns[column]);
            next.style(0, column).bold().set();
        }
        next.freezePane(0, 1);
        sheet = next;
        row = 1;
    }

    /// An [Instant] becomes a time, a [BigDecimal] an amount with all its decimals, another number
    /// a number, and anything else a text.
    public void row(@Nullable Object... values) throws IOException {
        var cells = Objects.requireNonNull(sheet, "no sheet was begun");
        for (int column = 0; column < values.length; column++) {
            switch (values[column]) {
                case null -> {}
                case Instant at -> {
                    // The time is truncated to seconds. If it was rounded, the last moment of a
                    // month would be shown in the next month.
                    cells.value(
                            row,
                            column,
                            LocalDateTime.ofInstant(at.truncatedTo(ChronoUnit.SECONDS), zone));
                    cells.style(row, column).format("yyyy-mm-dd hh:mm:ss").set();
                }
                case BigDecimal amount -> {
                    cells.value(row, column, amount);
                    var decimals = amount.scale() > 0 ? "." + "0".repeat(amount.scale()) : "";
                    cells.style(row, column).format("#,##0" + decimals).set();
                }
                case Number number -> cells.value(row, column, number);
                case Object text -> cells.inlineString(row, column, text.toString());
            }
        }
        if (++row % ROWS_IN_MEMORY == 0) {
            cells.flush();
        }
    }

    /// Completes the file. A workbook cannot be opened without this step, so a download that broke
    /// off is not mistaken for a complete one.
    public void finish() throws IOException {
        workbook.finish();
    }
}
