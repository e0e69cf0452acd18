package com.winemall.spreadsheets;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.apache.commons.io.input.BoundedInputStream;
import org.apache.poi.openxml4j.exceptions.OpenXML4JException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.openxml4j.util.ZipFileZipEntrySource;
import org.apache.poi.ss.usermodel.Comment;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.util.XMLHelper;
import org.apache.poi.xssf.eventusermodel.ReadOnlySharedStringsTable;
import org.apache.poi.xssf.eventusermodel.XSSFReader;
import org.apache.poi.xssf.eventusermodel.XSSFSheetXMLHandler;
import org.apache.poi.xssf.model.SharedStrings;
import org.apache.poi.xssf.model.Styles;
import org.jspecify.annotations.Nullable;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/// Reads an `.xlsx` file with POI's event API. POI's `XSSFWorkbook` would hold the XML of all cells
/// as a tree, for which 20,000 rows need several hundred megabytes.
final class XlsxFile {

    private static final Pattern DATES_FROM_1904 = Pattern.compile("date1904=\"(1|true)\"");

    private XlsxFile() {}

    static Spreadsheet read(byte[] file, SheetCollector cells) throws IOException {
        var channel = new SeekableInMemoryByteChannel(file);
        try (var parts =
                new LimitedParts(ZipFile.builder().setSeekableByteChannel(channel).get())) {
            var workbook = OPCPackage.open(parts);
            try {
                return readSheets(workbook, parts, cells);
            } finally {
                workbook.revert();
            }
        } catch (OpenXML4JException | SAXException | ParserConfigurationException e) {
            throw new IOException(e);
        }
    }

    private static Spreadsheet readSheets(
            OPCPackage workbook, LimitedParts parts, SheetCollector cells)
            throws IOException, OpenXML4JException, SAXException, ParserConfigurationException {
        var reader = new XSSFReader(workbook);
        var styles = reader.getStylesTable();
        var numbers = new Numbers(countsFrom1904(reader));
        var sheets = reader.getSheetIterator();
        parts.limit = FileLimit.CONTENT;
        var texts = new ReadOnlySharedStringsTable(workbook, false);
        parts.limit = FileLimit.XLSX_SHEET;
        while (sheets.hasNext()) {
            try (var sheet = sheets.next()) {
                cells.beginSheet(sheets.getSheetName());
                var parser = XMLHelper.newXMLReader();
                parser.setContentHandler(new LimitedSheet(styles, texts, cells, numbers));
                parser.parse(new InputSource(sheet));
            } catch (SheetNotChosenException _) {
                // SAX has no other way to stop before the end of a document.
            }
        }
        return cells.finish();
    }

    private static boolean countsFrom1904(XSSFReader reader)
            throws IOException, OpenXML4JException {
        try (var xml = reader.getWorkbookData()) {
            return DATES_FROM_1904
                    .matcher(new String(xml.readAllBytes(), StandardCharsets.UTF_8))
                    .find();
        }
    }

    /// Decompresses a part lazily and up to a size limit, to stop zip bombs.
    private static final class LimitedParts extends ZipFileZipEntrySource {

        private FileLimit limit = FileLimit.XLSX_PART;

        LimitedParts(ZipFile zip) {
            super(zip);
        }

        /// The stream is bounded as well, because the size that an entry declares may be wrong.
        @Override
        public InputStream getInputStream(ZipArchiveEntry entry) throws IOException {
            limit.check(entry.getSize());
            return BoundedInputStream.builder()
                    .setInputStream(super.getInputStream(entry))
                    .setMaxCount(limit.max())
                    .get();
        }
    }

    /// POI collects the text of a cell before [CellCollector] can count it, so it is counted here,
    /// too.
    private static final class LimitedSheet extends XSSFSheetXMLHandler {

        private long characters;

        LimitedSheet(Styles styles, SharedStrings texts, SheetCollector cells, Numbers numbers) {
            super(styles, texts, new Contents(cells, numbers), numbers, false);
        }

        @Override
        public void characters(char[] text, int start, int length) throws SAXException {
            characters += length;
            FileLimit.CONTENT.check(characters);
            super.characters(text, start, length);
        }
    }

    private static final class Contents implements XSSFSheetXMLHandler.SheetContentsHandler {

        /// POI puts this before an error such as `#N/A`.
        private static final String ERROR = "ERROR:#";

        private final SheetCollector cells;
        private final Numbers numbers;
        private int row;
        private int column;

        Contents(SheetCollector cells, Numbers numbers) {
            this.cells = cells;
            this.numbers = numbers;
        }

        @Override
        public void startRow(int index) {
            row = index;
            column = -1;
        }

        @Override
        public void endRow(int index) {
            if (cells.hasSeenEnough()) {
                throw new SheetNotChosenException();
            }
        }

        /// @param reference the cell reference, which may be left out if the cell follows the
        ///   previous one
        @Override
        public void cell(
                @Nullable String reference, @Nullable String text, @Nullable Comment comment) {
            column = reference == null ? column + 1 : new CellReference(reference).getCol();
            if (text != null) {
                cells.put(
                        row,
                        column,
                        text.startsWith(ERROR) ? text.substring(ERROR.length() - 1) : text,
                        numbers.hasFormatted);
            }
            numbers.hasFormatted = false;
        }
    }

    private static final class Numbers extends DataFormatter {

        private final boolean countsFrom1904;

        /// POI hands each cell over as a text, so only this tells that it was a number.
        private boolean hasFormatted;

        Numbers(boolean countsFrom1904) {
            super(Locale.ROOT);
            this.countsFrom1904 = countsFrom1904;
        }

        @Override
        public String formatRawCellContents(double value, int formatIndex, String format) {
            hasFormatted = true;
            return CellNumbers.text(value, formatIndex, format, countsFrom1904);
        }
    }

    private static final class SheetNotChosenException extends RuntimeException {}
}
