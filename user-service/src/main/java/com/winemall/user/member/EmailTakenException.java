package com.winemall.user.member;

import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import java.util.Map;
import java.util.Set;
import org.postgresql.util.PSQLException;
import org.springframework.dao.DuplicateKeyException;

/// Another member has the e-mail address, or has confirmed the same mailbox.
public final class EmailTakenException extends ProblemException {

    private static final long serialVersionUID = 1;
    private static final Set<String> CONSTRAINTS =
            Set.of("member_email_once", "member_mailbox_once");

    private static final String DETAIL = "Log in, or use another address";

    public EmailTakenException() {
        super(UserProblem.EMAIL_TAKEN, DETAIL);
    }

    /// The client is told if the account is unclaimed, so that it can offer the link to claim it.
    public EmailTakenException(Member holder) {
        super(
                UserProblem.EMAIL_TAKEN,
                holder.isUnclaimed()
                        ? "The shop has prepared an account for this address; ask for the link to claim it"
                        : DETAIL,
                holder.isUnclaimed() ? Map.of("unclaimed", true) : Map.of());
    }

    /// Runs a write of members, and throws this exception if a constraint refuses an address.
    public static void ifRefused(Runnable write) {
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
