package com.winemall.spreadsheets;

import com.winemall.starter.web.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.poi.poifs.filesystem.FileMagic;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.WorkbookFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvReadFeature;
import tools.jackson.dataformat.csv.CsvSchema;

/// Reads the first sheet of a file as texts: an Excel workbook (`.xlsx`, `.xls`), or text with
/// commas, semicolons or tabs.
public final class Sheets {

    private static final CsvMapper CSV = new CsvMapper();

    /// Excel on Korean Windows saves CSV files in this encoding.
    private static final Charset KOREAN = Charset.forName("x-windows-949");

    /// Excel keeps 15 digits of a number.
    private static final double EXACT_BELOW = 1e15;

    private static final int COLUMNS_MAX = 200;

    /// A workbook is held in memory, at many times this size.
    private static final int UNPACKED_BYTES_MAX = 4 * 1024 * 1024;

    private Sheets() {}

    /// Rows without any text are left out.
    ///
    /// @throws ProblemException `INVALID_REQUEST` if the file cannot be read
    public static List<Row> read(byte[] file) {
        try {
            var magic = FileMagic.valueOf(file);
            if (magic == FileMagic.OOXML) {
                requireSmall(file);
            }
            var rows =
                    magic == FileMagic.OOXML || magic == FileMagic.OLE2
                            ? workbook(file)
                            : text(file);
            return rows.stream()
                    .filter(row -> !row.cells().stream().allMatch(String::isEmpty))
                    .toList();
        } catch (ProblemException e) {
            throw e;
        } catch (IOException | RuntimeException _) {
            // POI reports a damaged file with many kinds of exception.
            throw ProblemException.invalid(
                    "body",
                    "cannot be read: save it as an Excel workbook without a password, or as CSV");
        }
    }

    private static void requireSmall(byte[] workbook) throws IOException {
        try (var parts = new ZipArchiveInputStream(new ByteArrayInputStream(workbook))) {
            int left = UNPACKED_BYTES_MAX;
            while (parts.getNextEntry() != null) {
                left -= parts.readNBytes(left + 1).length;
                if (left < 0) {
                    throw ProblemException.invalid(
                            "body", "is too large: save only the sheet with the tracking numbers");
                }
            }
        }
    }

    private static List<Row> workbook(byte[] file) throws IOException {
        try (var workbook = WorkbookFactory.create(new ByteArrayInputStream(file))) {
            List<Row> rows = new ArrayList<>();
            for (var row : workbook.getSheetAt(0)) {
                var cells =
                        IntStream.range(0, Math.min(row.getLastCellNum(), COLUMNS_MAX))
                                .mapToObj(column -> textOf(row.getCell(column)))
                                .toList();
                rows.add(new Row(row.getRowNum() + 1, cells));
            }
            return rows;
        }
    }

    /// Returns the text of a cell. A number that is too long for Excel to keep exactly is returned
    /// with an exponent, so that its wrong digits are not taken for the real ones.
    private static String textOf(@Nullable Cell cell) {
        if (cell == null) {
            return "";
        }
        var type =
                cell.getCellType() == CellType.FORMULA
                        ? cell.getCachedFormulaResultType()
                        : cell.getCellType();
        if (type == CellType.NUMERIC) {
            double number = cell.getNumericCellValue();
            return number < EXACT_BELOW
                    ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                    : String.format(Locale.ROOT, "%E", number);
        }
        return type == CellType.STRING ? stripped(cell.getStringCellValue()) : "";
    }

    private static List<Row> text(byte[] file) {
        var text = decoded(file).replace("\uFEFF", "");
        var lines =
                CSV.readerFor(String[].class)
                        .with(CsvReadFeature.WRAP_AS_ARRAY)
                        .with(CsvSchema.emptySchema().withColumnSeparator(separator(text)))
                        .<String[]>readValues(text)
                        .readAll();
        return IntStream.range(0, lines.size())
                .mapToObj(
                        i -> new Row(i + 1, Stream.of(lines.get(i)).map(Sheets::stripped).toList()))
                .toList();
    }

    private static String decoded(byte[] file) {
        if (file.length > 1 && file[0] == (byte) 0xff && file[1] == (byte) 0xfe) {
            return new String(file, StandardCharsets.UTF_16);
        }
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(file)).toString();
        } catch (CharacterCodingException _) {
            return new String(file, KOREAN);
        }
    }

    /// Returns the separator that occurs in the most lines. The first line alone does not tell,
    /// because it may be a title; nor does the total count, because addresses contain commas.
    private static char separator(String text) {
        return Stream.of('\t', ';', ',')
                .max(
                        Comparator.comparingLong(
                                it -> text.lines().filter(line -> line.indexOf(it) >= 0).count()))
                .orElseThrow();
    }

    /// Removes white space, and the forms `="0123"` and `'0123`, which programs write to keep Excel
    /// from reading a text as a number.
    private static String stripped(String cell) {
        return cell.replace('\u00A0', ' ').strip().replaceFirst("^=\"(.*)\"$|^'", "$1");
    }

    /// @param number as a spreadsheet shows it, from 1
    public record Row(int number, List<String> cells) {

        /// Empty if there is no such column.
        public String cell(int column) {
            return column >= 0 && column < cells.size() ? cells.get(column) : "";
        }
    }
}
