package com.winemall.user.passkey;

import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;

/// The answer of a device, or its challenge, is not valid. The caller is not told why.
public final class PasskeyRefusedException extends ProblemException {

    private static final long serialVersionUID = 1;

    public PasskeyRefusedException() {
        super(UserProblem.PASSKEY_REFUSED, "Ask for a new challenge, and try again");
    }
}
