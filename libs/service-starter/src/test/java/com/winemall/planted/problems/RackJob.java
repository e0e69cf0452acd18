package com.winemall.planted.problems;

import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.RetryLaterException;
import java.time.Duration;

/// Creates a subclass from the starter.
class RackJob {
    void run() {
        throw new RetryLaterException(CommonProblem.SERVICE_UNAVAILABLE, Duration.ZERO);
    }
}
