package com.winemall.simulators.web;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.servlet.mvc.method.annotation.ResponseEntityExceptionHandler;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;

/// Renders every error as a problem with a `code`.
@RestControllerAdvice
class SimulatorProblemAdvice extends ResponseEntityExceptionHandler {

    private static final Logger log = LoggerFactory.getLogger(SimulatorProblemAdvice.class);

    private static final URI ABOUT_BLANK = URI.create("about:blank");

    @ExceptionHandler
    ResponseEntity<Object> invalidField(InvalidParameterException e, WebRequest request) {
        var problem =
                ProblemDetail.forStatusAndDetail(
                        HttpStatus.BAD_REQUEST, "Correct the fields listed in errors");
        problem.setProperty("errors", List.of(error(e.field(), e.getMessage())));
        return toResponse(problem, request);
    }

    @ExceptionHandler
    ResponseEntity<Object> invalidJson(JacksonException e, WebRequest request) {
        if (NestedExceptionUtils.getRootCause(e) instanceof InvalidParameterException field) {
            return invalidField(field, request);
        }
        var status =
                e instanceof StreamConstraintsException
                        ? HttpStatus.CONTENT_TOO_LARGE
                        : HttpStatus.BAD_REQUEST;
        var problem = ProblemDetail.forStatusAndDetail(status, e.getOriginalMessage());
        if (!e.getPath().isEmpty()) {
            problem.setProperty(
                    "errors",
                    List.of(
                            error(
                                    e.getPath().getLast().getPropertyName(),
                                    e.getOriginalMessage())));
        }
        return toResponse(problem, request);
    }

    @ExceptionHandler
    ResponseEntity<Object> unexpectedError(RuntimeException e, WebRequest request) {
        log.error("Request failed", e);
        return toResponse(ProblemDetail.forStatus(HttpStatus.INTERNAL_SERVER_ERROR), request);
    }

    @Override
    protected @Nullable ResponseEntity<Object> handleHttpMessageNotReadable(
            HttpMessageNotReadableException e,
            HttpHeaders headers,
            HttpStatusCode status,
            WebRequest request) {
        return e.getCause() instanceof JacksonException cause
                ? invalidJson(cause, request)
                : super.handleHttpMessageNotReadable(e, headers, status, request);
    }

    @Override
    protected ResponseEntity<Object> createResponseEntity(
            @Nullable Object body, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
        if (body instanceof ProblemDetail problem) {
            problem.setType(ABOUT_BLANK);
            if (problem.getProperties() == null || !problem.getProperties().containsKey("code")) {
                problem.setProperty("code", code(status));
            }
        }
        return super.createResponseEntity(body, headers, status, request);
    }

    private ResponseEntity<Object> toResponse(ProblemDetail problem, WebRequest request) {
        return createResponseEntity(
                problem, new HttpHeaders(), HttpStatusCode.valueOf(problem.getStatus()), request);
    }

    private static Map<String, String> error(@Nullable String field, @Nullable String message) {
        return Map.of("field", String.valueOf(field), "message", String.valueOf(message));
    }

    private static String code(HttpStatusCode status) {
        return switch (HttpStatus.valueOf(status.value())) {
            case BAD_REQUEST -> "INVALID_REQUEST";
            case CONTENT_TOO_LARGE -> "PAYLOAD_TOO_LARGE";
            case INTERNAL_SERVER_ERROR -> "INTERNAL_ERROR";
            case HttpStatus other -> other.name();
        };
    }
}
