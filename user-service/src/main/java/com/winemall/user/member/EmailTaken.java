package com.winemall.user.member;

import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;

/// Another member has the e-mail address, or has confirmed the same mailbox.
public final class EmailTaken extends ProblemException {

    private static final long serialVersionUID = 1;

    EmailTaken() {
        super(UserProblem.EMAIL_TAKEN, "Log in, or use another address");
    }
}
