package com.winemall.spreadsheets;

import com.winemall.starter.web.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.apache.poi.EncryptedDocumentException;
import org.apache.poi.poifs.filesystem.FileMagic;

/// The single parser for files that staff upload (ADR 63). It returns the cells as texts, and
/// [ColumnChoiceService] says which column is which field.
///
/// The format is detected from the content, never from a name or a media type:
///
/// - An Excel workbook (`.xlsx`, `.xls`), of which the chosen sheets are read. [CellNumbers]
///   describes how numbers and dates become strings.
/// - Text delimited by tabs, semicolons, commas or pipes, in UTF-8, UTF-16, CP949, Windows-1252 or
///   the chosen encoding.
/// - Either of them compressed with gzip.
public final class SpreadsheetReader {

    private SpreadsheetReader() {}

    public static Spreadsheet read(byte[] file) {
        return read(file, ColumnChoice.NONE);
    }

    /// Returns the rows that have any text. Cells are stripped of white space. Unless sheets are
    /// chosen, it reads the first that has any text.
    ///
    /// @throws ProblemException `INVALID_REQUEST` with a [FileError] if the file cannot be read
    public static Spreadsheet read(byte[] file, ColumnChoice choice) {
        var parsed = parse(unpacked(file), choice);
        if (parsed.sheets().isEmpty()) {
            throw SpreadsheetError.EMPTY.problem();
        }
        var numbers = parsed.sheets().stream().map(Spreadsheet.Sheet::number).toList();
        if (!numbers.containsAll(choice.sheetNumbers())) {
            throw ProblemException.invalid(
                    "sheets", "must name only sheets that have text, which are " + numbers);
        }
        return parsed;
    }

    private static Spreadsheet parse(byte[] content, ColumnChoice choice) {
        try {
            var magic = content.length == 0 ? FileMagic.UNKNOWN : FileMagic.valueOf(content);
            var sheets = new SheetCollector(choice.sheetNumbers());
            if (magic == FileMagic.OOXML) {
                return XlsxFile.read(content, sheets);
            }
            return magic == FileMagic.OLE2
                    ? XlsFile.read(content, sheets)
                    : TextFile.read(content, choice);
        } catch (ProblemException e) {
            throw e;
        } catch (EncryptedDocumentException _) {
            throw SpreadsheetError.PASSWORD.problem();
        } catch (IOException | RuntimeException _) {
            // POI reports a damaged file with many kinds of exception.
            throw SpreadsheetError.UNREADABLE.problem();
        }
    }

    /// Returns the content of a file that the console has compressed, and any other file as it is.
    /// This is for an import that also takes a format which is not a spreadsheet.
    ///
    /// @throws ProblemException `INVALID_REQUEST` with a [FileError] if it cannot be unpacked
    public static byte[] unpacked(byte[] file) {
        return isCompressed(file) ? decompressed(file) : file;
    }

    private static boolean isCompressed(byte[] file) {
        return file.length > 1 && file[0] == (byte) 0x1f && file[1] == (byte) 0x8b;
    }

    private static byte[] decompressed(byte[] file) {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(file))) {
            var content = in.readNBytes(FileLimit.CONTENT.max() + 1);
            FileLimit.CONTENT.check(content.length);
            return content;
        } catch (IOException _) {
            throw SpreadsheetError.UNREADABLE.problem();
        }
    }

    /// @param number the 1-based row number, as a spreadsheet shows it
    /// @param cells the cells up to the last non-empty one
    /// @param fractions the columns of a workbook's numbers that have decimals. Their texts have a
    ///   decimal point, whatever mark the text cells beside them have
    public record Row(int number, List<String> cells, Set<Integer> fractions) {

        public Row(int number, List<String> cells) {
            this(number, cells, Set.of());
        }

        /// Returns an empty text if there is no such column.
        ///
        /// @param column the 0-based column index
        public String cell(int column) {
            return column >= 0 && column < cells.size() ? cells.get(column) : "";
        }
    }
}
