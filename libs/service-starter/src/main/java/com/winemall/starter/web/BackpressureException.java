package com.winemall.starter.web;

import com.winemall.settings.http.Backpressure;
import java.util.Map;

/// Rejects a request with 503 on purpose, usually because a concurrency limit is reached. The
/// gateway does not count the response as an error.
public final class BackpressureException extends ProblemException {

    private static final long serialVersionUID = 1;

    public BackpressureException(String detail) {
        this(detail, Map.of());
    }

    /// @param members the extension members of the problem details
    public BackpressureException(String detail, Map<String, Object> members) {
        super(CommonProblem.SERVICE_UNAVAILABLE, detail, members);
    }

    private BackpressureException(Problem problem, String detail) {
        super(problem, detail);
    }

    /// The data loss behind this rejection has its own alert.
    public static BackpressureException sellingStopped(String detail) {
        return new BackpressureException(CommonProblem.SELLING_STOPPED, detail);
    }

    @Override
    public Map<String, String> headers() {
        return Backpressure.HEADERS;
    }
}
