package com.winemall.spreadsheets;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Collects the chosen sheets of a workbook while it is parsed. Of the others, it only notes
/// whether they have any text.
final class SheetCollector {

    private final CellCollector cells = new CellCollector();
    private final List<Spreadsheet.Sheet> sheets = new ArrayList<>();
    private final Set<Integer> chosen;
    private int number;
    private String name = "";
    private boolean hasText;
    private int lastRow;

    /// @param chosen the numbers of the sheets to read; empty for the first that has any text
    SheetCollector(Set<Integer> chosen) {
        this.chosen = chosen;
    }

    void beginSheet(String nextName) {
        endSheet();
        number++;
        name = nextName;
    }

    /// @param row the 0-based row index
    /// @param column the 0-based column index
    /// @param isNumber whether the workbook stores the cell as a number
    void put(int row, int column, String text, boolean isNumber) {
        hasText |= !text.isBlank();
        if (isChosen()) {
            cells.put(lastRow + row, column, text, isNumber);
        }
    }

    /// Whether the rest of the current sheet can be left unparsed.
    boolean hasSeenEnough() {
        return hasText && !isChosen();
    }

    Spreadsheet finish() {
        endSheet();
        return new Spreadsheet(List.copyOf(sheets), null, null);
    }

    private boolean isChosen() {
        return chosen.isEmpty() ? sheets.isEmpty() : chosen.contains(number);
    }

    private void endSheet() {
        var rows = cells.rowsAfter(lastRow);
        if (!rows.isEmpty()) {
            sheets.add(new Spreadsheet.Sheet(number, name, lastRow + 1, rows));
            lastRow = rows.getLast().number();
        } else if (hasSeenEnough()) {
            sheets.add(new Spreadsheet.Sheet(number, name, null, List.of()));
        }
        hasText = false;
    }
}
