package com.winemall.user.domain;

import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.SecurityLog;
import com.winemall.user.UserProblem;

/// Rejects a blocked user. Only a caller who has proved to be that user gets this response.
public final class AccountBlockedException extends ProblemException {

    private static final long serialVersionUID = 1;

    private AccountBlockedException() {
        super(UserProblem.ACCOUNT_BLOCKED, "Ask the shop to unblock it");
    }

    /// Returns the user if the account is not blocked.
    public static User check(User user) {
        if (user.block() != null) {
            SecurityLog.about(user.id()).log("blocked user rejected");
            throw new AccountBlockedException();
        }
        return user;
    }
}
