package com.winemall.spreadsheets.export;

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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.Deflater;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// Writes a workbook row by row. Unlike those of a CSV file, its cells have types: a post code
/// keeps its first 0, and a time can be filtered by month. Not thread-safe.
public final class XlsxWriter implements RowSink {

    public static final String TYPE =
            "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    private static final int ROWS_IN_MEMORY = 1_000;
    private static final int BUFFER_BYTES = 1 << 16;

    private final Workbook workbook;
    private final ZoneId zone;
    private final Map<Integer, String> amountFormats = new HashMap<>();
    private @Nullable Worksheet sheet;
    private int row;

    /// By column, the cells above [#row] that still need their number format.
    private final List<FormatRun> runs = new ArrayList<>();

    private XlsxWriter(OutputStream out, ZoneId zone, String shopName) {
        this.workbook = new Workbook(out, shopName, null);
        this.zone = zone;
        // At the default level, compressing takes longer than all else, and saves only a fifth.
        workbook.setCompressionLevel(Deflater.BEST_SPEED);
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
    static SeekableByteChannel temporaryFile() throws IOException {
        return Files.newByteChannel(
                Files.createTempFile("workbook", ".tmp"), READ, WRITE, DELETE_ON_CLOSE);
    }

    private static SeekableByteChannel written(ZoneId zone, String shopName, Contents contents)
            throws IOException {
        var file = temporaryFile();
        try {
            var out = new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES);
            var writer = new XlsxWriter(out, zone, shopName);
            contents.writeTo(writer);
            writer.finishSheet();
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
        finishSheet();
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

    private void finishSheet() throws IOException {
        if (sheet != null) {
            applyFormats(sheet);
            sheet.finish();
        }
    }

    @Override
    public void row(@Nullable Object... values) throws IOException {
        var cells = Objects.requireNonNull(sheet, "no sheet was begun");
        while (runs.size() < values.length) {
            runs.add(new FormatRun(runs.size()));
        }
        for (int column = 0; column < values.length; column++) {
            var run = runs.get(column);
            switch (values[column]) {
                case null -> {}
                case Instant at -> {
                    // The time is truncated to seconds. If it was rounded, the last moment of a
                    // month would be shown in the next month.
                    cells.value(
                            row,
                            column,
                            LocalDateTime.ofInstant(at.truncatedTo(ChronoUnit.SECONDS), zone));
                    run.add(cells, row, "yyyy-mm-dd hh:mm:ss");
                }
                case LocalDate day -> {
                    cells.value(row, column, day);
                    run.add(cells, row, "yyyy-mm-dd");
                }
                case BigDecimal amount -> {
                    cells.value(row, column, amount);
                    run.add(
                            cells,
                            row,
                            amountFormats.computeIfAbsent(
                                    amount.scale(), XlsxWriter::amountFormat));
                }
                case Number number -> cells.value(row, column, number);
                case Object text -> cells.inlineString(row, column, text.toString());
            }
        }
        if (++row % ROWS_IN_MEMORY == 0) {
            applyFormats(cells);
            cells.flush();
        }
    }

    private static String amountFormat(int scale) {
        return scale > 0 ? "#,##0." + "0".repeat(scale) : "#,##0";
    }

    private void applyFormats(Worksheet cells) {
        runs.forEach(it -> it.apply(cells));
    }

    /// Consecutive cells of a column with the same number format. fastexcel 0.20.2 builds and looks
    /// up a whole style in each call, so one call formats all of them.
    private static final class FormatRun {

        private final int column;
        private String format = "";
        private int first;
        private int end;

        FormatRun(int column) {
            this.column = column;
        }

        void add(Worksheet cells, int row, String next) {
            if (first == end || row != end || !next.equals(format)) {
                apply(cells);
                first = row;
                format = next;
            }
            end = row + 1;
        }

        void apply(Worksheet cells) {
            if (first < end) {
                cells.range(first, column, end - 1, column).style().format(format).set();
                first = end;
            }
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
