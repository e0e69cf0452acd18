package com.winemall.user.password;

import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;

/// Rejects a new password that is easy to guess.
public final class PasswordTooCommonException extends ProblemException {

    private static final long serialVersionUID = 1;

    PasswordTooCommonException() {
        super(
                UserProblem.PASSWORD_TOO_COMMON,
                "Choose another password, such as several unrelated words");
    }
}
