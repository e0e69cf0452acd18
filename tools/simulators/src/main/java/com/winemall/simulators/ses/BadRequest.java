package com.winemall.simulators.ses;

import java.io.Serial;

/// SES refuses the email.
final class BadRequest extends RuntimeException {

    @Serial private static final long serialVersionUID = 1;

    BadRequest(String message) {
        super(message);
    }
}
