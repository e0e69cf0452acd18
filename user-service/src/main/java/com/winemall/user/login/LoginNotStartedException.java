package com.winemall.user.login;

import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;

/// The browser has no pending login at an identity provider.
final class LoginNotStartedException extends ProblemException {

    private static final long serialVersionUID = 1;

    LoginNotStartedException() {
        super(
                UserProblem.PROVIDER_LOGIN_FAILED,
                "This login was not started in this browser, or has expired; begin it again");
    }
}
