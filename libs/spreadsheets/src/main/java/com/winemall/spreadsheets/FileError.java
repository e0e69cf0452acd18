package com.winemall.spreadsheets;

import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.ProblemException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Why a file cannot be imported at all. The problem response names it in its member `fileError`,
/// so that the console can explain it in the reader's language.
public interface FileError {

    String name();

    /// Continues a sentence whose subject is the file or one of its rows.
    String message();

    default ProblemException problem() {
        return problem(message(), Map.of());
    }

    default ProblemException problemWithAdvice(String advice) {
        return problem(message() + ": " + advice, Map.of());
    }

    default ProblemException problemInRow(int row) {
        return problem("row " + row + " " + message(), Map.of("fileRow", row));
    }

    /// @param text the error message, which replaces [#message]
    /// @param more further members of the problem response
    default ProblemException problem(String text, Map<String, Object> more) {
        Map<String, Object> members = new LinkedHashMap<>(more);
        members.put("errors", List.of(new InvalidField("body", text)));
        members.put("fileError", name());
        return new ProblemException(
                CommonProblem.INVALID_REQUEST, "Nothing was imported. Correct the file", members);
    }
}
