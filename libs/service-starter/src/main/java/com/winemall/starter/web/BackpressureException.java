package com.winemall.starter.web;

import com.winemall.settings.Backpressure;
import java.util.Map;

/// Rejects a request with 503 because a concurrency limit is reached, not because anything failed.
public final class BackpressureException extends ProblemException {

    private static final long serialVersionUID = 1;

    public BackpressureException(String detail) {
        this(detail, Map.of());
    }

    /// @param members the extension members of the problem details
    public BackpressureException(String detail, Map<String, Object> members) {
        super(CommonProblem.SERVICE_UNAVAILABLE, detail, members);
    }

    @Override
    public Map<String, String> headers() {
        return Backpressure.HEADERS;
    }
}
