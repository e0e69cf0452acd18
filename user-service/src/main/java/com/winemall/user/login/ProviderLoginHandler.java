package com.winemall.user.login;

import com.winemall.contracts.Language;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ProblemException;
import com.winemall.tokens.Role;
import com.winemall.user.UserProblem;
import com.winemall.user.account.SignUpWithoutPasswordHandler;
import com.winemall.user.login.LoginHandler.TokenPair;
import com.winemall.user.member.EmailAddress;
import com.winemall.user.member.Member;
import com.winemall.user.member.MemberRepository;
import com.winemall.user.member.PasswordVerifier;
import com.winemall.user.member.VerifiedPassword;
import com.winemall.user.oidc.Identity;
import com.winemall.user.secondfactor.SecondFactorService;
import com.winemall.user.session.SessionRepository;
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
    private final MemberRepository members;
    private final PasswordVerifier verifier;
    private final SignUpWithoutPasswordHandler signUp;
    private final SecondFactorService secondFactors;
    private final SessionRepository sessions;
    private final LoginHandler logins;

    ProviderLoginHandler(
            PendingLoginRepository pending,
            ProviderLinkRepository links,
            MemberRepository members,
            PasswordVerifier verifier,
            SignUpWithoutPasswordHandler signUp,
            SecondFactorService secondFactors,
            SessionRepository sessions,
            LoginHandler logins) {
        this.pending = pending;
        this.links = links;
        this.members = members;
        this.verifier = verifier;
        this.signUp = signUp;
        this.secondFactors = secondFactors;
        this.sessions = sessions;
        this.logins = logins;
    }

    /// @return empty if the identity has no account
    /// @throws ProblemException `PASSWORD_REQUIRED`
    Optional<TokenPair> login(Identity identity) {
        return links.memberOf(identity)
                .flatMap(members::findLockedById)
                // The link may have ended while this transaction waited for the lock.
                .filter(member -> links.memberOf(identity).equals(Optional.of(member.id().value())))
                .map(member -> {
                    links.renewToken(identity);
                    return open(member, identity);
                });
    }

    /// Whether the identity seems to have an account, because it was linked before or its address
    /// belongs to a member. Only a confirmed address is looked up; otherwise strangers could find
    /// out who is a member.
    boolean hasAccount(Identity identity) {
        return links.wasLinked(identity)
                || confirmedKey(identity)
                        .flatMap(members::findByEmailKey)
                        .filter(member -> !member.isUnclaimed())
                        .isPresent();
    }

    /// @throws ProblemException `PROVIDER_LOGIN_FAILED` or `EMAIL_TAKEN`
    TokenPair signUp(
            Secret token, EmailAddress email, String name, Language language, boolean marketing) {
        var identity =
                pending.take(token, Identity.class).orElseThrow(LoginNotStartedException::new);
        if (links.memberOf(identity).isPresent()) {
            throw new LoginNotStartedException();
        }
        boolean confirmed = confirmedKey(identity).equals(Optional.of(email.key()));
        return link(signUp.handle(email, confirmed, name, language, marketing), identity);
    }

    /// @throws ProblemException `PROVIDER_LOGIN_FAILED` or `PASSWORD_REQUIRED`
    TokenPair link(Secret token, VerifiedPassword verified) {
        var identity =
                pending.take(token, Identity.class).orElseThrow(LoginNotStartedException::new);
        return link(verifier.lock(verified), identity);
    }

    /// Also ends the logins that began at the provider, and the link that the provider keeps.
    void unlink(VerifiedPassword verified, String provider) {
        var member = verifier.lock(verified);
        links.delete(member.id(), provider);
        sessions.endAllFrom(provider, member.id());
        log.atInfo().addKeyValue("customerId", member.id()).log("provider unlinked");
    }

    private TokenPair link(Member member, Identity identity) {
        var tokens = open(member, identity);
        links.add(identity, member);
        log.atInfo()
                .addKeyValue("customerId", member.id())
                .addKeyValue("provider", identity.provider())
                .log("provider linked");
        return tokens;
    }

    /// Starts the login, but not for staff or members with a second factor. A provider must not be
    /// a way around the second factor, or into the console.
    private TokenPair open(Member member, Identity identity) {
        if (member.role() != Role.CUSTOMER || secondFactors.isOn(member.id())) {
            throw new ProblemException(
                    UserProblem.PASSWORD_REQUIRED,
                    "Staff and members with a second factor cannot log in at a provider");
        }
        return logins.loginFrom(identity.provider(), member);
    }

    private static Optional<String> confirmedKey(Identity identity) {
        return Optional.ofNullable(identity.email())
                .filter(email -> identity.emailConfirmed() && EmailAddress.isValid(email))
                .map(email -> new EmailAddress(email).key());
    }
}
