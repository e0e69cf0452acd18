package com.winemall.simulators.ses;

import com.winemall.simulators.web.FaultInjector;
import com.winemall.simulators.web.SimulatedFailureException;
import java.time.Clock;
import java.util.Map;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.JsonNode;

/// `SendEmail` of Amazon SES v2, with its checks and its errors.
@RestController
class SesController {

    private final EmailRepository emails;
    private final AccountLimiter account;
    private final FeedbackPublisher feedback;
    private final FaultInjector faultInjector;
    private final Clock clock;

    SesController(
            EmailRepository emails,
            AccountLimiter account,
            FeedbackPublisher feedback,
            FaultInjector faultInjector,
            Clock clock) {
        this.emails = emails;
        this.account = account;
        this.feedback = feedback;
        this.faultInjector = faultInjector;
        this.clock = clock;
    }

    @PostMapping("/v2/email/outbound-emails")
    Map<String, UUID> send(@RequestBody JsonNode body) {
        faultInjector.apply();
        var email = new SendEmailRequest(body).email(clock.instant());
        account.count(email);
        emails.add(email);
        feedback.report(email);
        return Map.of("MessageId", email.id());
    }

    @ExceptionHandler
    ResponseEntity<Map<String, String>> rejected(BadRequestException e) {
        return error(HttpStatus.BAD_REQUEST, "BadRequestException", String.valueOf(e.getMessage()));
    }

    @ExceptionHandler
    ResponseEntity<Map<String, String>> limited(AccountLimitException e) {
        return error(e.status, e.type, String.valueOf(e.getMessage()));
    }

    @ExceptionHandler
    ResponseEntity<Map<String, String>> unreadable(HttpMessageNotReadableException e) {
        return error(
                e.getCause() instanceof StreamConstraintsException
                        ? HttpStatus.CONTENT_TOO_LARGE
                        : HttpStatus.BAD_REQUEST,
                "BadRequestException",
                String.valueOf(e.getMessage()));
    }

    @ExceptionHandler
    ResponseEntity<Map<String, String>> failed(SimulatedFailureException e) {
        return switch (e.getStatusCode().value()) {
            case 429 ->
                    error(
                            e.getStatusCode(),
                            "TooManyRequestsException",
                            "Maximum sending rate exceeded.");
            case 503 -> error(e.getStatusCode(), "ServiceUnavailableException", "Simulated outage");
            default ->
                    error(e.getStatusCode(), "InternalServiceErrorException", "Simulated failure");
        };
    }

    /// The AWS SDK chooses the exception by the header.
    private static ResponseEntity<Map<String, String>> error(
            HttpStatusCode status, String type, String message) {
        return ResponseEntity.status(status)
                .header("x-amzn-ErrorType", type)
                .body(Map.of("message", message));
    }
}
