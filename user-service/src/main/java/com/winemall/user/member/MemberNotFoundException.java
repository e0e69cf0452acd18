package com.winemall.user.member;

import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.util.UUID;

/// No member has the ID, or the caller may not see that member.
public final class MemberNotFoundException extends ProblemException {

    private static final long serialVersionUID = 1;

    public MemberNotFoundException(UUID id) {
        super(CommonProblem.NOT_FOUND, "No member has the id " + id);
    }
}
