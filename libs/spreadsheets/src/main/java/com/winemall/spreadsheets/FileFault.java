package com.winemall.spreadsheets;

import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.ProblemException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Why a file cannot be imported at all. The problem answer names it in its member `fileFault`, so
/// that the console can explain it in the reader's language.
public enum FileFault {
    UNREADABLE("cannot be read: save it as an Excel workbook (.xlsx) or as CSV"),
    PASSWORD("is protected by a password: save it without one"),
    WEB_PAGE("is a web page or an XML file: open it in Excel, and save it as a workbook (.xlsx)"),
    TOO_LARGE(
            "is too large: split it, delete the columns that are not needed, or save an .xls file as .xlsx"),
    OPEN_QUOTE("has a cell whose quotation marks do not match"),
    DAMAGED_TEXT("has letters that were lost when the file was saved: export it again as UTF-8"),
    UNREADABLE_DATE("has a date that cannot be read: check the choice of columns"),
    UNREADABLE_AMOUNT("has an amount or a currency that cannot be read"),
    NOT_A_STATEMENT("is not a bank statement in the format camt.053"),
    DAMAGED_STATEMENT("is an incomplete or damaged bank statement: download it again"),
    TOO_MANY_TRANSFERS("has too many transfers: export a shorter period");

    private final String message;

    FileFault(String message) {
        this.message = message;
    }

    public ProblemException problem() {
        return problem(message, Map.of());
    }

    public ProblemException problemInRow(int row) {
        return problem("row " + row + " " + message, Map.of("fileRow", row));
    }

    private ProblemException problem(String text, Map<String, Object> more) {
        Map<String, Object> members = new LinkedHashMap<>(more);
        members.put("errors", List.of(new InvalidField("body", text)));
        members.put("fileFault", name());
        return new ProblemException(
                CommonProblem.INVALID_REQUEST, "Nothing was imported. Correct the file", members);
    }
}
