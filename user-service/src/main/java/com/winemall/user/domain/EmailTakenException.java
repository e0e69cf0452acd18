package com.winemall.user.domain;

import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import java.util.Map;
import java.util.Set;
import org.postgresql.util.PSQLException;
import org.springframework.dao.DuplicateKeyException;

/// Another user has the email address, or has confirmed the same mailbox.
public final class EmailTakenException extends ProblemException {

    private static final long serialVersionUID = 1;
    private static final Set<String> CONSTRAINTS =
            Set.of("user_account_email_once", "user_account_mailbox_once");

    private static final String DETAIL = "Log in, or use another address";

    public EmailTakenException() {
        super(UserProblem.EMAIL_TAKEN, DETAIL);
    }

    /// The response shows if the account is unclaimed, so that it can offer the link to claim it.
    public EmailTakenException(User holder) {
        super(
                UserProblem.EMAIL_TAKEN,
                holder.isUnclaimed()
                        ? "The shop has prepared an account for this address; ask for the link to claim it"
                        : DETAIL,
                holder.isUnclaimed() ? Map.of("unclaimed", true) : Map.of());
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
