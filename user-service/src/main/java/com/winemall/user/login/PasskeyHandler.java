package com.winemall.user.login;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.LinkRequest.PasskeyAdded;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.SecurityLog;
import com.winemall.user.UserProblem;
import com.winemall.user.domain.AccountBlockedException;
import com.winemall.user.domain.AccountDeletedException;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.passkey.Credential;
import com.winemall.user.passkey.NewPasskey;
import com.winemall.user.passkey.PasskeyChallengeService;
import com.winemall.user.passkey.PasskeyRejectedException;
import com.winemall.user.passkey.PasskeyRepository;
import com.winemall.user.passkey.PasskeyRepository.Passkey;
import com.winemall.user.passkey.RelyingParty;
import com.winemall.user.session.SessionRepository;
import com.winemall.user.twofactor.TwoFactorService;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Adds and removes passkeys. A passkey replaces both the password and a two-factor code, so adding
/// one needs both.
@Component
class PasskeyHandler {

    static final int PASSKEYS_MAX = 10;

    private final PasskeyRepository passkeys;
    private final PasskeyChallengeService challenges;
    private final UserRepository users;
    private final TwoFactorService twoFactor;
    private final SessionRepository sessions;
    private final UserEventPublisher events;
    private final TransactionOperations transaction;

    PasskeyHandler(
            PasskeyRepository passkeys,
            PasskeyChallengeService challenges,
            UserRepository users,
            TwoFactorService twoFactor,
            SessionRepository sessions,
            UserEventPublisher events,
            TransactionOperations transaction) {
        this.passkeys = passkeys;
        this.challenges = challenges;
        this.users = users;
        this.twoFactor = twoFactor;
        this.sessions = sessions;
        this.events = events;
        this.transaction = transaction;
    }

    /// @param user the user, who has just reauthenticated with a password or, if passwordless, a
    ///   provider
    /// @throws ProblemException `EMAIL_NOT_CONFIRMED`, `TOO_MANY_PASSKEYS`, or a rejection of the
    ///   code
    String challengeToAdd(User user, @Nullable Secret code) {
        // The address may be that of another person, and the notice has to reach the user.
        if (!user.emailConfirmed()) {
            throw new ProblemException(
                    CommonProblem.EMAIL_NOT_CONFIRMED,
                    "Confirm your email address with the link that we sent you, then add the passkey");
        }
        requireRoom(user);
        return challenges.issue(scopeToAdd(user, twoFactor.verify(user, code)));
    }

    /// @param credential the result of [RelyingParty#verifyNew]
    /// @throws ProblemException `PASSKEY_REJECTED`, `TOO_MANY_PASSKEYS` or `ACCOUNT_BLOCKED`
    Passkey add(CustomerId id, NewPasskey registration, Credential credential) {
        return transaction.execute(_ -> {
            var user = lock(id);
            challenges.spend(registration.challenge(), scopeToAdd(user, twoFactor.isOn(id)));
            requireRoom(user);
            var passkey =
                    passkeys.add(credential, registration.name())
                            .orElseThrow(PasskeyRejectedException::new);
            events.publishRequest(new PasskeyAdded(id, user.version(), passkey.createdAt()));
            SecurityLog.about(id).addKeyValue("passkeyId", passkey.id()).log("passkey added");
            return passkey;
        });
    }

    /// Also ends the user's other logins, because a lost device may be logged in.
    ///
    /// @param loginId the caller's session ID
    /// @return whether the user had this passkey
    boolean remove(CustomerId id, UUID passkeyId, @Nullable String loginId) {
        return transaction.execute(_ -> {
            if (!passkeys.remove(lock(id).id(), passkeyId)) {
                return false;
            }
            sessions.endAllBut(loginId, id);
            SecurityLog.about(id).addKeyValue("passkeyId", passkeyId).log("passkey removed");
            return true;
        });
    }

    /// The scope names what the user has shown, so a new password or enabling two-factor
    /// authentication makes an open challenge worthless.
    private static String scopeToAdd(User user, boolean withCode) {
        return "add " + user.id() + " " + withCode + " " + user.passwordHash();
    }

    private User lock(CustomerId id) {
        return AccountBlockedException.check(
                users.findLockedById(id.value()).orElseThrow(AccountDeletedException::new));
    }

    private void requireRoom(User user) {
        if (passkeys.of(user.id()).size() >= PASSKEYS_MAX) {
            throw new ProblemException(
                    UserProblem.TOO_MANY_PASSKEYS,
                    "Remove one of your " + PASSKEYS_MAX + " passkeys first");
        }
    }
}
