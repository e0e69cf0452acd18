package com.winemall.user.domain;

import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.SecurityLog;
import com.winemall.user.UserProblem;
import com.winemall.user.password.LoginAttemptLimiter;
import com.winemall.user.password.PasswordHasher;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Verifies the password of a user in two steps. Comparing takes tens of milliseconds and is done
/// without a database connection; the transaction that follows locks the user and makes sure that
/// nothing has changed in between.
///
/// An unknown email address takes the same steps as a wrong password, so that neither the response
/// nor its timing reveals which addresses have an account.
@Component
public class PasswordVerifier {

    private final UserRepository users;
    private final PasswordHasher passwords;
    private final LoginAttemptLimiter attempts;

    PasswordVerifier(UserRepository users, PasswordHasher passwords, LoginAttemptLimiter attempts) {
        this.users = users;
        this.passwords = passwords;
        this.attempts = attempts;
    }

    /// Verifies the password of the user who sent the request.
    ///
    /// @throws ProblemException `BAD_CREDENTIALS` or `LOGIN_LOCKED`
    public VerifiedPassword verify(Caller caller, Secret password, HttpServletRequest request) {
        var user = users.findOneById(caller.id().value()).orElseThrow(AccountDeletedException::new);
        return verify(user.email(), password, ClientNetwork.of(request));
    }

    /// @param client the browser or network for which failures are counted, together with the
    ///   address
    /// @throws ProblemException `BAD_CREDENTIALS` or `LOGIN_LOCKED`
    public VerifiedPassword verify(String email, Secret password, String client) {
        attempts.check(email, client);
        var user = find(email);
        boolean matches =
                user == null
                        ? passwords.matchesDummy(password)
                        : passwords.matches(password, user.passwordHash());
        if (user == null || !matches) {
            if (user != null) {
                SecurityLog.about(user.id()).log("wrong password");
            }
            attempts.failed(email, client);
            throw badCredentials();
        }
        return new VerifiedPassword(user, client);
    }

    /// Locks the user for the current transaction. The row that counts wrong passwords is locked
    /// first, here as everywhere, so that two transactions cannot deadlock.
    ///
    /// @throws ProblemException `BAD_CREDENTIALS` or `LOGIN_LOCKED`, if the password has changed or
    ///   the login was locked since the verification
    /// @throws AccountBlockedException if staff have blocked the account
    @Transactional(propagation = Propagation.MANDATORY)
    public User lock(VerifiedPassword verified) {
        var before = verified.user();
        attempts.succeeded(before.email(), verified.client());
        return users.findLockedById(before.id().value())
                .filter(user -> user.passwordHash().equals(before.passwordHash()))
                .map(AccountBlockedException::check)
                .orElseThrow(PasswordVerifier::badCredentials);
    }

    private @Nullable User find(String email) {
        return EmailAddress.isValid(email)
                ? users.findByEmailKey(new EmailAddress(email).key()).orElse(null)
                : null;
    }

    private static ProblemException badCredentials() {
        return new ProblemException(
                UserProblem.BAD_CREDENTIALS, "The email address or password is incorrect");
    }
}
