package com.winemall.simulators.ses;

import java.io.Serial;

/// SES rejects the email.
final class BadRequestException extends RuntimeException {

    @Serial private static final long serialVersionUID = 1;

    BadRequestException(String message) {
        super(message);
    }
}
