package com.winemall.user.domain;

import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;

/// The access token is valid, but its user has deleted the account. The response is the same as for
/// an invalid token.
public final class AccountDeletedException extends ProblemException {

    private static final long serialVersionUID = 1;

    public AccountDeletedException() {
        super(CommonProblem.UNAUTHENTICATED, "The account of this access token was deleted");
    }
}
