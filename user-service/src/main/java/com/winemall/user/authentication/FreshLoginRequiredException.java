package com.winemall.user.authentication;

import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A user without a password shows who they are by a login at a provider, and theirs is too old.
///
/// This takes the place of a password, so it demands the first access token of that login.
/// `StepUpRequiredException` also accepts a refreshed token, and one of any kind of login.
public final class FreshLoginRequiredException extends ProblemException {

    private static final long serialVersionUID = 1;
    private static final Duration FRESH_FOR = Duration.ofMinutes(10);

    private FreshLoginRequiredException() {
        super(
                UserProblem.FRESH_LOGIN_REQUIRED,
                "Log in at the provider again, then retry within ten minutes");
    }

    /// @param providerLogin when the caller came back from a provider, if the access token says so
    public static void check(@Nullable Instant providerLogin, Instant now) {
        if (providerLogin == null || providerLogin.plus(FRESH_FOR).isBefore(now)) {
            throw new FreshLoginRequiredException();
        }
    }
}
