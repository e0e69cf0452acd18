package com.winemall.spreadsheets.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.time.Instant;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/// Keeps the rows of a later sheet in a temporary file. A workbook is written sheet by sheet, and
/// this lets two sheets come from one pass over data that do not fit the heap. Not thread-safe.
public final class DeferredRows implements RowSink, Closeable {

    private static final int BUFFER_BYTES = 1 << 16;

    /// The byte before each cell.
    private static final int EMPTY = 0;

    private static final int TIME = 1;
    private static final int DATE = 2;
    private static final int AMOUNT = 3;
    private static final int INTEGER = 4;
    private static final int FRACTION = 5;
    private static final int TEXT = 6;

    private final SeekableByteChannel file;
    private final DataOutputStream out;
    private int rows;

    public DeferredRows() throws IOException {
        file = XlsxWriter.temporaryFile();
        out =
                new DataOutputStream(
                        new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES));
    }

    @Override
    public void row(@Nullable Object... values) throws IOException {
        out.writeShort(values.length);
        for (var value : values) {
            switch (value) {
                case null -> begin(EMPTY);
                case Instant at -> begin(TIME).writeLong(at.getEpochSecond());
                case LocalDate day -> begin(DATE).writeLong(day.toEpochDay());
                case BigDecimal amount -> write(AMOUNT, amount.toString());
                case Integer number -> begin(INTEGER).writeLong(number);
                case Long number -> begin(INTEGER).writeLong(number);
                case Number number -> begin(FRACTION).writeDouble(number.doubleValue());
                case Object text -> write(TEXT, text.toString());
            }
        }
        rows++;
    }

    /// Passes on all rows. Call it once, after the last row.
    public void copyTo(RowSink sheet) throws IOException {
        out.flush();
        var in =
                new DataInputStream(
                        new BufferedInputStream(
                                Channels.newInputStream(file.position(0)), BUFFER_BYTES));
        for (int row = 0; row < rows; row++) {
            var values = new @Nullable Object[in.readShort()];
            for (int column = 0; column < values.length; column++) {
                values[column] = read(in);
            }
            sheet.row(values);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private DataOutputStream begin(int type) throws IOException {
        out.writeByte(type);
        return out;
    }

    private void write(int type, String text) throws IOException {
        var bytes = text.getBytes(UTF_8);
        begin(type).writeInt(bytes.length);
        out.write(bytes);
    }

    private static @Nullable Object read(DataInputStream in) throws IOException {
        return switch (in.readByte()) {
            case EMPTY -> null;
            case TIME -> Instant.ofEpochSecond(in.readLong());
            case DATE -> LocalDate.ofEpochDay(in.readLong());
            case AMOUNT -> new BigDecimal(readText(in));
            case INTEGER -> Long.valueOf(in.readLong());
            case FRACTION -> Double.valueOf(in.readDouble());
            case TEXT -> readText(in);
            default -> throw new IOException("the temporary file of a sheet is damaged");
        };
    }

    private static String readText(DataInputStream in) throws IOException {
        var bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return new String(bytes, UTF_8);
    }
}
