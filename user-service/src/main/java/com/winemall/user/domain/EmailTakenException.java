package com.winemall.user.domain;

import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import java.util.Set;
import org.postgresql.util.PSQLException;
import org.springframework.dao.DuplicateKeyException;

/// Another user has the email address, or has confirmed the same mailbox. This reveals a customer,
/// so it is only for staff and for callers who have shown that mailbox or that user's password.
public final class EmailTakenException extends ProblemException {

    private static final long serialVersionUID = 1;
    private static final Set<String> CONSTRAINTS =
            Set.of("user_account_email_once", "user_account_mailbox_once");

    public EmailTakenException() {
        super(UserProblem.EMAIL_TAKEN, "Log in, or use another address");
    }

    /// Runs a write of users, and throws this exception if a constraint rejects an address.
    public static void translate(Runnable write) {
        try {
            write.run();
        } catch (DuplicateKeyException e) {
            if (e.getMostSpecificCause() instanceof PSQLException cause
                    && cause.getServerErrorMessage() != null
                    && CONSTRAINTS.contains(cause.getServerErrorMessage().getConstraint())) {
                throw new EmailTakenException();
            }
            throw e;
        }
    }
}
