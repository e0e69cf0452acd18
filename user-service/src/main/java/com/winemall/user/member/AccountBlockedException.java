package com.winemall.user.member;

import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.SecurityLog;
import com.winemall.user.UserProblem;

/// Refuses a blocked member. Only a caller who has proved to be that member gets this answer.
public final class AccountBlockedException extends ProblemException {

    private static final long serialVersionUID = 1;

    private AccountBlockedException() {
        super(UserProblem.ACCOUNT_BLOCKED, "Ask the shop to unblock it");
    }

    /// Returns the member if the account is not blocked.
    public static Member check(Member member) {
        if (member.block() != null) {
            SecurityLog.about(member.id()).log("blocked member refused");
            throw new AccountBlockedException();
        }
        return member;
    }
}
