package com.winemall.user.passkey;

import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;

/// The response of a device, or its challenge, is not valid. The response does not give the reason.
public final class PasskeyRefusedException extends ProblemException {

    private static final long serialVersionUID = 1;

    public PasskeyRefusedException() {
        super(UserProblem.PASSKEY_REFUSED, "Request a new challenge, and try again");
    }
}
