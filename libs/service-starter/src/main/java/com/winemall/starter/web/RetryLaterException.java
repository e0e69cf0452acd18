package com.winemall.starter.web;

import java.time.Duration;
import java.util.Map;
import org.springframework.http.HttpHeaders;

/// Rejects a request that the client may retry after a delay, given in the `Retry-After` header and
/// in the detail.
public final class RetryLaterException extends ProblemException {

    private static final long serialVersionUID = 1;

    private final long seconds;

    public RetryLaterException(Problem problem, Duration remaining) {
        this(problem, Math.max(1, remaining.plusMillis(999).toSeconds()));
    }

    private RetryLaterException(Problem problem, long seconds) {
        super(problem, "Try again in " + seconds + " seconds");
        this.seconds = seconds;
    }

    @Override
    public Map<String, String> headers() {
        return Map.of(HttpHeaders.RETRY_AFTER, Long.toString(seconds));
    }
}
