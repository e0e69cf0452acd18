package com.winemall.user.email;

import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;

/// The token of an email link is unknown, expired or already used.
final class InvalidLinkException extends ProblemException {

    private static final long serialVersionUID = 1;

    InvalidLinkException() {
        super(UserProblem.INVALID_LINK, "It has expired or has been used; request a new one");
    }
}
