package com.winemall.user.login;

import com.winemall.contracts.Language;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ProblemException;
import com.winemall.tokens.Role;
import com.winemall.user.UserProblem;
import com.winemall.user.account.SignUpHandler;
import com.winemall.user.authentication.PasswordVerifier;
import com.winemall.user.authentication.VerifiedPassword;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.login.LoginHandler.TokenPair;
import com.winemall.user.oidc.Identity;
import com.winemall.user.twofactor.TwoFactorService;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Issues tokens for an identity at a provider. An identity gets into an existing account only by
/// that account's password, never by its address. The exception is an imported account that has not
/// been claimed, and so has no password.
@Component
@Transactional
class ProviderLoginHandler {

    private static final Logger log = LoggerFactory.getLogger(ProviderLoginHandler.class);

    private final PendingLoginRepository pending;
    private final ProviderLinkRepository links;
    private final UserRepository users;
    private final PasswordVerifier verifier;
    private final SignUpHandler signUp;
    private final TwoFactorService twoFactor;
    private final LoginHandler logins;

    ProviderLoginHandler(
            PendingLoginRepository pending,
            ProviderLinkRepository links,
            UserRepository users,
            PasswordVerifier verifier,
            SignUpHandler signUp,
            TwoFactorService twoFactor,
            LoginHandler logins) {
        this.pending = pending;
        this.links = links;
        this.users = users;
        this.verifier = verifier;
        this.signUp = signUp;
        this.twoFactor = twoFactor;
        this.logins = logins;
    }

    /// @return empty if the identity has no account
    /// @throws ProblemException `PASSWORD_REQUIRED`
    Optional<TokenPair> login(Identity identity) {
        return links.userOf(identity)
                .flatMap(users::findLockedById)
                // The link may have ended while this transaction waited for the lock.
                .filter(user -> links.userOf(identity).equals(Optional.of(user.id().value())))
                .map(user -> {
                    links.updateToken(identity);
                    return open(user, identity);
                });
    }

    /// Whether the identity seems to have an account, because it was linked before or its address
    /// belongs to a user. Only a confirmed address is looked up; otherwise strangers could find out
    /// who is a user.
    boolean hasAccount(Identity identity) {
        return links.wasLinked(identity)
                || confirmedKey(identity)
                        .flatMap(users::findByEmailKey)
                        .filter(user -> !user.isUnclaimed())
                        .isPresent();
    }

    /// @throws ProblemException `PROVIDER_LOGIN_FAILED` or `EMAIL_TAKEN`
    TokenPair signUp(
            Secret token, EmailAddress email, String name, Language language, boolean marketing) {
        var identity =
                pending.consume(token, Identity.class).orElseThrow(LoginNotStartedException::new);
        if (links.userOf(identity).isPresent()) {
            throw new LoginNotStartedException();
        }
        boolean confirmed = confirmedKey(identity).equals(Optional.of(email.key()));
        return link(signUp.withProvider(email, confirmed, name, language, marketing), identity);
    }

    /// @throws ProblemException `PROVIDER_LOGIN_FAILED` or `PASSWORD_REQUIRED`
    TokenPair link(Secret token, VerifiedPassword verified) {
        var identity =
                pending.consume(token, Identity.class).orElseThrow(LoginNotStartedException::new);
        return link(verifier.lock(verified), identity);
    }

    private TokenPair link(User user, Identity identity) {
        var tokens = open(user, identity);
        links.add(identity, user);
        log.atInfo()
                .addKeyValue("customerId", user.id())
                .addKeyValue("provider", identity.provider())
                .log("provider linked");
        return tokens;
    }

    /// Starts the login, but not for staff or users with two-factor authentication. A provider must
    /// not be a way around two-factor authentication, or into the console.
    private TokenPair open(User user, Identity identity) {
        if (user.role() != Role.CUSTOMER || twoFactor.isOn(user.id())) {
            throw new ProblemException(
                    UserProblem.PASSWORD_REQUIRED,
                    "Staff and users with two-factor authentication cannot log in at a provider");
        }
        return logins.loginFrom(identity.provider(), user);
    }

    private static Optional<String> confirmedKey(Identity identity) {
        return Optional.ofNullable(identity.email())
                .filter(email -> identity.emailConfirmed() && EmailAddress.isValid(email))
                .map(email -> new EmailAddress(email).key());
    }
}
