package com.winemall.planted.problems;

import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.RetryLater;
import java.time.Duration;

/// Creates a subclass from the starter.
class RackJob {
    void run() {
        throw new RetryLater(CommonProblem.SERVICE_UNAVAILABLE, Duration.ZERO);
    }
}
