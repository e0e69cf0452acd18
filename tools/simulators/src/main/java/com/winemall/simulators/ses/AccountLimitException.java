package com.winemall.simulators.ses;

import java.io.Serial;
import org.springframework.http.HttpStatus;

/// The account's sandbox or one of its quotas stops the email.
final class AccountLimitException extends RuntimeException {

    @Serial private static final long serialVersionUID = 1;

    final HttpStatus status;
    final String type;

    AccountLimitException(HttpStatus status, String type, String message) {
        super(message);
        this.status = status;
        this.type = type;
    }
}
