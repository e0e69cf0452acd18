package com.winemall.spreadsheets;

/// Why a file cannot be read as a spreadsheet, whatever it lists.
enum SpreadsheetError implements FileError {
    EMPTY("is empty"),
    UNREADABLE(
            "is damaged, or its format or text encoding is not recognised: save it as an Excel workbook (.xlsx) or as CSV in UTF-8, or name its encoding with the parameter charset"),
    PASSWORD("is protected by a password: save it without one"),
    WEB_PAGE("is a web page or an XML file: open it in Excel, and save it as a workbook (.xlsx)"),
    /// [FileLimit] names the limit.
    TOO_LARGE("is too large"),
    OPEN_QUOTE("has a cell whose quotation marks do not match"),
    DAMAGED_TEXT(
            "has letters that were lost when the file was saved: export it again as UTF-8, or name its encoding with the parameter charset"),
    CANCELLED_ROWS("has rows that may be cancelled"),
    SEVERAL_SHEETS("has several sheets"),
    DIFFERENT_SHEETS("has chosen sheets with different headers: import them one by one"),
    AMBIGUOUS_QUANTITY(
            "has a quantity whose value depends on the decimal mark: send decimalMark=POINT or decimalMark=COMMA");

    private final String message;

    SpreadsheetError(String message) {
        this.message = message;
    }

    @Override
    public String message() {
        return message;
    }
}
