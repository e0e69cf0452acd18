package com.winemall.simulators.payments;

import com.winemall.simulators.web.Problems;
import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponseException;

/// Why no money has moved. The names are the codes of the problem responses.
enum Rejection {
    CARD_DECLINED(HttpStatus.PAYMENT_REQUIRED, "The card was declined"),
    TOKEN_UNKNOWN(HttpStatus.PAYMENT_REQUIRED, "There is no card with this token"),
    NOT_APPROVED(HttpStatus.PAYMENT_REQUIRED, "The customer has not approved the payment"),
    TEST_CHANNEL(HttpStatus.PAYMENT_REQUIRED, "The shop expects no test payment"),
    SESSION_EXPIRED(HttpStatus.GONE, "The customer approved this more than ten minutes ago"),
    ALREADY_CAPTURED(HttpStatus.CONFLICT, "The money was captured; refund it instead"),
    INTENT_CLOSED(HttpStatus.CONFLICT, "The payment intent is captured, voided or refunded"),
    NOT_AUTHORIZED(HttpStatus.CONFLICT, "No money is authorized"),
    NOT_CAPTURED(HttpStatus.CONFLICT, "No money is captured"),
    DISPUTED(HttpStatus.CONFLICT, "The payment is disputed"),
    REFUND_REJECTED(HttpStatus.CONFLICT, "The bank has rejected the refund"),
    TOO_MANY_CANCELLATIONS(HttpStatus.CONFLICT, "No further refund can be requested"),
    NO_REFUND(HttpStatus.CONFLICT, "There is no refund, or the last one has failed"),
    AMOUNT_MISMATCH(HttpStatus.UNPROCESSABLE_CONTENT, "This is not the amount of the intent"),
    REFUND_TOO_LARGE(HttpStatus.UNPROCESSABLE_CONTENT, "This is more than what is left");

    private final HttpStatus status;
    private final String detail;

    Rejection(HttpStatus status, String detail) {
        this.status = status;
        this.detail = detail;
    }

    ErrorResponseException problem() {
        return Problems.of(status, name(), detail);
    }
}
