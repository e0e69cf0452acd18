package com.winemall.spreadsheets.export;

import com.winemall.starter.web.Download;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// Writes a CSV file (RFC 4180) for spreadsheets. Escapes formulas to prevent CSV injection. Not
/// thread-safe.
public final class CsvWriter {

    private static final MediaType CSV = new MediaType("text", "csv", StandardCharsets.UTF_8);

    /// Without it, Excel does not read the file as UTF-8.
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private static final String LINE_END = "\r\n";

    /// Matches the start of a text that looks like a formula, even after leading apostrophes. Such
    /// a text gets one more apostrophe, so that [#textOf] can always remove exactly one.
    private static final Pattern FORMULA = Pattern.compile("'*[=+\\-@\\t\\r\\n＝＋－＠]");

    private final Writer out;

    /// @param header the comma-separated column names
    public CsvWriter(OutputStream out, String header) throws IOException {
        this.out = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        this.out.write(BYTE_ORDER_MARK + header + LINE_END);
    }

    /// Returns a CSV download response.
    public static ResponseEntity<StreamingResponseBody> download(
            String name, StreamingResponseBody file) {
        return Download.of(name, CSV, file);
    }

    public void row(@Nullable Object... values) throws IOException {
        out.write(
                Arrays.stream(values)
                        .map(CsvWriter::cell)
                        .collect(Collectors.joining(",", "", LINE_END)));
    }

    public void flush() throws IOException {
        out.flush();
    }

    /// Returns the original text of a cell that this class wrote, by removing the apostrophe that
    /// guards a formula. The file may have been edited in a spreadsheet since.
    public static String textOf(String cell) {
        boolean isGuarded = cell.startsWith("'") && isLikeFormula(cell);
        return isGuarded ? cell.substring(1) : cell;
    }

    /// Prevents CSV injection: a leading apostrophe stops a spreadsheet from evaluating the cell as
    /// a formula.
    static String cell(@Nullable Object value) {
        if (value == null) {
            return "";
        }
        var text = value.toString();
        if (value instanceof Number) {
            return text;
        }
        return '"' + (isLikeFormula(text) ? "'" + text : text).replace("\"", "\"\"") + '"';
    }

    private static boolean isLikeFormula(String text) {
        return FORMULA.matcher(text).lookingAt();
    }
}
