package com.winemall.user.authentication;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.domain.AccountDeletedException;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.session.SessionRepository;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Clock;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.stereotype.Component;

/// Makes sure that the caller is the user, and has not only found the user logged in.
@Component
public class Reauthentication {

    private final UserRepository users;
    private final PasswordVerifier verifier;
    private final Clock clock;

    Reauthentication(UserRepository users, PasswordVerifier verifier, Clock clock) {
        this.users = users;
        this.verifier = verifier;
        this.clock = clock;
    }

    /// Returns the user, who has to send the password. A user without one has to have just logged
    /// in at a provider.
    ///
    /// @throws ProblemException `INVALID_REQUEST`, `BAD_CREDENTIALS`, `LOGIN_LOCKED` or
    ///   `FRESH_LOGIN_REQUIRED`
    public User require(
            Caller caller, Jwt token, @Nullable Secret password, HttpServletRequest request) {
        if (password != null) {
            return verifier.verify(caller, password, request).user();
        }
        var user = users.findOneById(caller.id().value()).orElseThrow(AccountDeletedException::new);
        if (user.hasPassword()) {
            throw ProblemException.invalid("password", "must not be null");
        }
        FreshLoginRequiredException.check(
                token.getClaimAsInstant(SessionRepository.PROVIDER_LOGIN_CLAIM), clock.instant());
        return user;
    }
}
