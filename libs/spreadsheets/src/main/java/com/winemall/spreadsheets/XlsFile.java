package com.winemall.spreadsheets;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.poi.hssf.eventusermodel.FormatTrackingHSSFListener;
import org.apache.poi.hssf.eventusermodel.HSSFEventFactory;
import org.apache.poi.hssf.eventusermodel.HSSFListener;
import org.apache.poi.hssf.eventusermodel.HSSFRequest;
import org.apache.poi.hssf.record.BOFRecord;
import org.apache.poi.hssf.record.BoolErrRecord;
import org.apache.poi.hssf.record.BoundSheetRecord;
import org.apache.poi.hssf.record.CellValueRecordInterface;
import org.apache.poi.hssf.record.DateWindow1904Record;
import org.apache.poi.hssf.record.EOFRecord;
import org.apache.poi.hssf.record.FormulaRecord;
import org.apache.poi.hssf.record.LabelRecord;
import org.apache.poi.hssf.record.LabelSSTRecord;
import org.apache.poi.hssf.record.NumberRecord;
import org.apache.poi.hssf.record.SSTRecord;
import org.apache.poi.hssf.record.StringRecord;
import org.apache.poi.poifs.crypt.Decryptor;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.apache.poi.ss.usermodel.FormulaError;
import org.jspecify.annotations.Nullable;

/// Reads an `.xls` file record by record, so that POI creates no object for each of its cells.
final class XlsFile implements HSSFListener {

    private final SheetCollector sheets;
    private final List<BoundSheetRecord> names = new ArrayList<>();
    private final FormatTrackingHSSFListener formats =
            new FormatTrackingHSSFListener(this, Locale.ROOT);
    private SSTRecord sharedTexts = new SSTRecord();
    private boolean countsFrom1904;
    private int sheetsBegun;

    /// A chart within a sheet has records of its own for the beginning and the end.
    private int depth;

    /// The text that a formula returns is in the record after it.
    private @Nullable FormulaRecord lastFormula;

    private XlsFile(SheetCollector sheets) {
        this.sheets = sheets;
    }

    static Spreadsheet read(byte[] file, SheetCollector sheets) throws IOException {
        FileLimit.XLS.check(file.length);
        try (var container = new POIFSFileSystem(new ByteArrayInputStream(file))) {
            // An .xlsx file with a password is wrapped in the container of the old format.
            if (container.getRoot().hasEntryCaseInsensitive(Decryptor.DEFAULT_POIFS_ENTRY)) {
                throw SpreadsheetError.PASSWORD.problem();
            }
            var workbook = new XlsFile(sheets);
            var request = new HSSFRequest();
            request.addListenerForAllRecords(workbook.formats);
            new HSSFEventFactory().processWorkbookEvents(request, container);
            return sheets.finish();
        }
    }

    @Override
    public void processRecord(org.apache.poi.hssf.record.Record record) {

        switch (record) {
            case BoundSheetRecord name -> names.add(name);
            case BOFRecord start -> begin(start);
            case EOFRecord _ -> depth--;
            case DateWindow1904Record dates -> countsFrom1904 = dates.getWindowing() == 1;
            case SSTRecord texts -> sharedTexts = texts;
            case LabelSSTRecord cell ->
                    put(cell, sharedTexts.getString(cell.getSSTIndex()).getString());
            case LabelRecord cell -> put(cell, cell.getValue());
            case NumberRecord cell -> putNumber(cell, cell.getValue());
            case BoolErrRecord cell ->
                    put(
                            cell,
                            cell.isBoolean()
                                    ? truth(cell.getBooleanValue())
                                    : error(cell.getErrorValue()));
            case FormulaRecord cell -> putResult(cell);
            case StringRecord text when lastFormula != null -> put(lastFormula, text.getString());
            default -> {}
        }
    }

    private void begin(BOFRecord start) {
        if (depth++ == 0 && start.getType() != BOFRecord.TYPE_WORKBOOK) {
            var inOrder = BoundSheetRecord.orderByBofPosition(names);
            sheets.beginSheet(inOrder[sheetsBegun++].getSheetname());
        }
    }

    private void putResult(FormulaRecord cell) {
        lastFormula = cell;
        switch (cell.getCachedResultType()) {
            case NUMERIC -> putNumber(cell, cell.getValue());
            case BOOLEAN -> put(cell, truth(cell.getCachedBooleanValue()));
            case ERROR -> put(cell, error(cell.getCachedErrorValue()));
            default -> {}
        }
    }

    private void putNumber(CellValueRecordInterface cell, double value) {
        put(
                cell,
                true,
                CellNumbers.text(
                        value,
                        formats.getFormatIndex(cell),
                        formats.getFormatString(cell),
                        countsFrom1904));
    }

    private void put(CellValueRecordInterface cell, String text) {
        put(cell, false, text);
    }

    private void put(CellValueRecordInterface cell, boolean isNumber, String text) {
        if (depth == 1) {
            sheets.put(cell.getRow(), cell.getColumn(), text, isNumber);
        }
    }

    private static String truth(boolean value) {
        return value ? "TRUE" : "FALSE";
    }

    private static String error(int code) {
        return FormulaError.forInt(code).getString();
    }
}
