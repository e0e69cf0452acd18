package com.winemall.starter.web;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.springframework.http.HttpHeaders;

/// Refuses a call that needs a recent login, with the challenge of RFC 9470. Such calls open a
/// lasting way into the shop or redirect its money, which a stolen token must not be enough for.
public final class StepUpRequired extends ProblemException {

    /// The claim that says when the token's login began. A refresh does not change it.
    public static final String AUTH_TIME_CLAIM = "auth_time";

    private static final long serialVersionUID = 1;
    private static final Duration MAX_AGE = Duration.ofMinutes(5);

    private StepUpRequired() {
        super(
                CommonProblem.INSUFFICIENT_USER_AUTHENTICATION,
                "Log in again, then repeat this within %d minutes; a refresh is not enough"
                        .formatted(MAX_AGE.toMinutes()));
    }

    /// Checks the login of the request that this thread handles.
    ///
    /// @throws StepUpRequired if it is more than five minutes old, or the token belongs to no login
    public static void check(Instant now) {
        var loggedInAt = Caller.currentToken().getClaimAsInstant(AUTH_TIME_CLAIM);
        if (loggedInAt == null || loggedInAt.plus(MAX_AGE).isBefore(now)) {
            throw new StepUpRequired();
        }
    }

    @Override
    public Map<String, String> headers() {
        return Map.of(
                HttpHeaders.WWW_AUTHENTICATE,
                "Bearer error=\"insufficient_user_authentication\", max_age=\"%d\""
                        .formatted(MAX_AGE.toSeconds()));
    }
}
