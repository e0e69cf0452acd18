package com.winemall.user.login;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.SecurityLog;
import com.winemall.user.account.GuestSignUpHandler.Guest;
import com.winemall.user.authentication.PasswordVerifier;
import com.winemall.user.authentication.VerifiedPassword;
import com.winemall.user.domain.AccountBlockedException;
import com.winemall.user.domain.User;
import com.winemall.user.session.Session;
import com.winemall.user.session.SessionRepository;
import com.winemall.user.token.AccessTokenIssuer;
import com.winemall.user.token.AccessTokenIssuer.AccessToken;
import com.winemall.user.twofactor.TwoFactorService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Starts logins, and issues their tokens. [TokenRefreshHandler] keeps them alive.
@Component
class LoginHandler {

    private final PasswordVerifier verifier;
    private final TwoFactorService twoFactor;
    private final SessionRepository sessions;
    private final AccessTokenIssuer accessTokens;
    private final TransactionOperations transaction;

    LoginHandler(
            PasswordVerifier verifier,
            TwoFactorService twoFactor,
            SessionRepository sessions,
            AccessTokenIssuer accessTokens,
            TransactionOperations transaction) {
        this.verifier = verifier;
        this.twoFactor = twoFactor;
        this.sessions = sessions;
        this.accessTokens = accessTokens;
        this.transaction = transaction;
    }

    /// @throws ProblemException `BAD_CREDENTIALS`, `LOGIN_LOCKED`, `CODE_REQUIRED` or
    ///   `WRONG_TWO_FACTOR_CODE`
    TokenPair login(Credentials credentials, String client) {
        return login(
                verifier.verify(credentials.email(), credentials.password(), client),
                credentials.code());
    }

    TokenPair login(VerifiedPassword verified, @Nullable Secret code) {
        boolean isCodeVerified = code != null && twoFactor.verify(verified.user(), code);
        return transaction.execute(_ -> {
            var user = verifier.lock(verified);
            if (!isCodeVerified) {
                // This check needs the lock, because two-factor authentication may just have been
                // set up.
                twoFactor.verify(user, null);
            }
            return tokens(user, open(user, null, "password"));
        });
    }

    /// @param user the locked user
    TokenPair loginFrom(String provider, User user) {
        var session = open(AccountBlockedException.check(user), provider, provider);
        return pair(accessTokens.issueAfterProviderLogin(user, session), session.refreshToken());
    }

    /// @param user the locked user
    /// @param method how the user was authenticated, for the security log
    TokenPair loginWith(String method, User user) {
        return tokens(user, open(AccountBlockedException.check(user), null, method));
    }

    TokenPair loginOf(Guest guest) {
        return tokens(guest.user(), logged(guest.user(), guest.session(), "guest sign-up"));
    }

    private Session open(User user, @Nullable String provider, String method) {
        return logged(
                user,
                sessions.open(user.id(), provider, SessionCookieService.currentRefreshToken()),
                method);
    }

    private static Session logged(User user, Session session, String method) {
        SecurityLog.about(user.id())
                .addKeyValue("loginId", session.id())
                .addKeyValue("role", user.role())
                .addKeyValue("with", method)
                .log("user logged in");
        return session;
    }

    TokenPair tokens(User user, Session session) {
        var accessToken = accessTokens.issue(user, twoFactor.roleOf(user), session);
        return pair(accessToken, session.refreshToken());
    }

    private static TokenPair pair(AccessToken accessToken, Secret refreshToken) {
        return new TokenPair(
                accessToken.value(), "Bearer", accessToken.expiresIn().toSeconds(), refreshToken);
    }

    /// The tokens issued by a login or refresh.
    ///
    /// @param accessToken the JWT to send in the `Authorization` header
    /// @param tokenType the token type, always `Bearer`
    /// @param expiresIn the access token's lifetime, in seconds
    /// @param refreshToken the single-use token for obtaining the next token pair
    record TokenPair(Secret accessToken, String tokenType, long expiresIn, Secret refreshToken) {}
}
