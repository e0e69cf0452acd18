package com.winemall.user.authentication;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ClientNetwork;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.SecurityLog;
import com.winemall.user.UserProblem;
import com.winemall.user.domain.AccountBlockedException;
import com.winemall.user.domain.AccountDeletedException;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.password.LoginAttemptLimiter;
import com.winemall.user.password.PasswordHasher;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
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
        return verify(caller.id(), password, request);
    }

    /// Verifies the password of the user whom a login or an emailed link names.
    ///
    /// @throws ProblemException `BAD_CREDENTIALS` or `LOGIN_LOCKED`
    public VerifiedPassword verify(CustomerId id, Secret password, HttpServletRequest request) {
        var user = users.findOneById(id.value()).orElseThrow(AccountDeletedException::new);
        var client = ClientNetwork.of(request);
        attempts.check(user.email(), client);
        if (!matches(password, user)) {
            throw failure(user.email(), client, user);
        }
        return new VerifiedPassword(user, client);
    }

    /// Finds the account with this address and password. Only the owner of the address logs in with
    /// one hash. All other attempts take two, whichever accounts the address has.
    ///
    /// @param client the browser or network for which failures are counted, together with the
    ///   address
    /// @throws ProblemException `BAD_CREDENTIALS` or `LOGIN_LOCKED`
    public VerifiedPassword verify(String email, Secret password, String client) {
        attempts.check(email, client);
        if (!EmailAddress.isValid(email)) {
            throw failure(email, client, null);
        }
        var key = new EmailAddress(email).key();
        var holder = users.findByEmailKey(key).orElse(null);
        var user = matches(password, holder) ? holder : null;
        if (user == null || user.isProvisional()) {
            var hash = passwords.hashForLookup(password, key);
            var sharing = users.findFirstBySharedEmailKeyAndPasswordHashOrderById(key, hash);
            user = Optional.ofNullable(user).or(() -> sharing).orElse(null);
        }
        if (user == null) {
            throw failure(email, client, holder);
        }
        return new VerifiedPassword(user, client);
    }

    /// Whether the account that holds an address has this password. The caller has to [count the
    /// attempt][LoginAttemptLimiter#passwordChosen].
    public boolean isPasswordOfHolder(EmailAddress email, Secret password) {
        return matches(password, users.findByEmailKey(email.key()).orElse(null));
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
        if (before.isProvisional()) {
            // Anybody can sign up with the address, and could then clear their wrong guesses.
            attempts.check(before.email(), verified.client());
        } else {
            attempts.succeeded(before.email(), verified.client());
        }
        return users.findLockedById(before.id().value())
                .filter(user -> user.passwordHash().equals(before.passwordHash()))
                .map(AccountBlockedException::check)
                .orElseThrow(PasswordVerifier::badCredentials);
    }

    private boolean matches(Secret password, @Nullable User user) {
        return user == null
                ? passwords.matchesDummy(password)
                : passwords.matches(password, user.passwordHash());
    }

    private ProblemException failure(String email, String client, @Nullable User user) {
        if (user != null) {
            SecurityLog.about(user.id()).log("wrong password");
        }
        attempts.failed(email, client);
        return badCredentials();
    }

    private static ProblemException badCredentials() {
        return new ProblemException(
                UserProblem.BAD_CREDENTIALS, "The email address or password is incorrect");
    }
}
