package com.winemall.starter.web.input;

import com.winemall.starter.web.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;

/// Rejects unknown query parameters. It is meant for endpoints whose response would look right even
/// if a misspelt parameter was ignored.
public final class KnownParameters {

    private KnownParameters() {}

    /// @throws ProblemException `INVALID_REQUEST` if the request has another parameter
    public static void require(HttpServletRequest request, String... allowed) {
        var names = List.of(allowed);
        for (var name : request.getParameterMap().keySet()) {
            if (!names.contains(name)) {
                throw ProblemException.invalid(
                        name,
                        "is not a parameter of this endpoint, which accepts "
                                + String.join(", ", names));
            }
        }
    }
}
