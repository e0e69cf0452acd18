package com.winemall.simulators.web;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;

/// A request fails on purpose and has had no effect.
public final class SimulatedFailureException extends ErrorResponseException {

    private static final long serialVersionUID = 1;

    public SimulatedFailureException(HttpStatus status) {
        super(status, ProblemDetail.forStatusAndDetail(status, "Simulated failure"), null);
        if (status != HttpStatus.INTERNAL_SERVER_ERROR) {
            getHeaders().set("Retry-After", "1");
        }
    }
}
