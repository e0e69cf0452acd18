package com.winemall.user.passkey;

import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;

/// The response of a device, or its challenge, is not valid. The response does not give the reason.
public final class PasskeyRejectedException extends ProblemException {

    private static final long serialVersionUID = 1;

    public PasskeyRejectedException() {
        super(UserProblem.PASSKEY_REJECTED, "Request a new challenge, and try again");
    }
}
