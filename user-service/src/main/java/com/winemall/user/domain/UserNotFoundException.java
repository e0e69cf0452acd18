package com.winemall.user.domain;

import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.util.UUID;

/// No user has the ID, or the caller may not see that user.
public final class UserNotFoundException extends ProblemException {

    private static final long serialVersionUID = 1;

    public UserNotFoundException(UUID id) {
        super(CommonProblem.NOT_FOUND, "No user has the id " + id);
    }
}
