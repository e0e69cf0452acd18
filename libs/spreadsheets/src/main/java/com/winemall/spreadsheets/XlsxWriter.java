package com.winemall.spreadsheets;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.winemall.starter.web.Download;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// Writes a workbook row by row. Unlike those of a CSV file, its cells have types: a post code
/// keeps its first 0, and a time can be filtered by month. Not thread-safe.
public final class XlsxWriter {

    public static final String TYPE =
            "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    private static final int ROWS_IN_MEMORY = 1_000;

    private final Workbook workbook;
    private final ZoneId zone;
    private @Nullable Worksheet sheet;
    private int row;

    private XlsxWriter(OutputStream out, ZoneId zone, String shopName) {
        this.workbook = new Workbook(out, shopName, null);
        this.zone = zone;
    }

    /// Returns a workbook download response. The workbook is written to a temporary file first, so
    /// a failure still produces problem details, and a slow download holds nothing but that file.
    ///
    /// @param zone the time zone for displayed times
    /// @param shopName the shop name for the file properties
    public static ResponseEntity<StreamingResponseBody> download(
            String name, ZoneId zone, String shopName, Contents contents) {
        try {
            var file = written(zone, shopName, contents);
            return Download.of(
                    name, MediaType.parseMediaType(TYPE), out -> XlsxPackage.repack(file, out));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns a temporary file, which is deleted when it is closed.
    private static SeekableByteChannel written(ZoneId zone, String shopName, Contents contents)
            throws IOException {
        var file =
                Files.newByteChannel(
                        Files.createTempFile("workbook", ".xlsx"), READ, WRITE, DELETE_ON_CLOSE);
        try {
            var out = new BufferedOutputStream(Channels.newOutputStream(file));
            var writer = new XlsxWriter(out, zone, shopName);
            contents.writeTo(writer);
            writer.workbook.finish();
            out.flush();
            return file;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /// Finishes the previous sheet, if there is one, and begins a new one.
    public void sheet(String name, List<Column> columns) throws IOException {
        if (sheet != null) {
            sheet.finish();
        }
        var next = workbook.newWorksheet(name);

        for (int column = 0; column < columns.size(); column++) {
            next.width(column, columns.get(column).width());
            next.inlineString(0, column, columns.get(column).title());
            next.style(0, column).bold().set();
        }
        next.freezePane(0, 1);
        sheet = next;
        row = 1;
    }

    /// An [Instant] becomes a time, a [LocalDate] a date, a [BigDecimal] an amount with all its
    /// decimals, another number a number, and anything else a text.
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
                case LocalDate day -> {
                    cells.value(row, column, day);
                    cells.style(row, column).format("yyyy-mm-dd").set();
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

    /// @param width the column width in characters. Excel shows a time or a number that does not
    ///   fit as `###`
    public record Column(String title, int width) {}

    /// Writes the sheets of a workbook.
    public interface Contents {
        void writeTo(XlsxWriter file) throws IOException;
    }
}
