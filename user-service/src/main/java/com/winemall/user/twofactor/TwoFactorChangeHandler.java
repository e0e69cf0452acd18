package com.winemall.user.twofactor;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.SecurityChange;
import com.winemall.starter.secret.Secret;
import com.winemall.user.domain.AccountDeletedException;
import com.winemall.user.domain.SecurityChangePublisher;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.passkey.PasskeyRepository;
import com.winemall.user.session.SessionRepository;
import com.winemall.user.staff.AccountRecovery;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Turns two-factor authentication on and off, and ends the access that the change invalidates.
@Component
class TwoFactorChangeHandler {

    private final AccountRecovery recovery;
    private final SecurityChangePublisher securityChanges;
    private final PasskeyRepository passkeys;
    private final UserRepository users;
    private final SessionRepository sessions;
    private final TransactionOperations transaction;
    private final TwoFactorService factors;

    TwoFactorChangeHandler(
            AccountRecovery recovery,
            SecurityChangePublisher securityChanges,
            PasskeyRepository passkeys,
            UserRepository users,
            SessionRepository sessions,
            TransactionOperations transaction,
            TwoFactorService factors) {
        this.recovery = recovery;
        this.securityChanges = securityChanges;
        this.passkeys = passkeys;
        this.users = users;
        this.sessions = sessions;
        this.transaction = transaction;
        this.factors = factors;
    }

    /// Enables two-factor authentication, and ends the other logins and the passkeys, for which no
    /// code was shown.
    ///
    /// @param loginId the caller's session ID
    /// @return the recovery codes
    List<String> confirm(User user, Secret code, @Nullable String loginId) {
        factors.verifyFirstCode(user, code);
        return transaction.execute(_ -> {
            var codes =
                    factors.turnOn(
                            users.findLockedById(user.getId())
                                    .orElseThrow(AccountDeletedException::new));
            passkeys.removeAll(user.id());
            sessions.endAllBut(loginId, user.id());
            return codes;
        });
    }

    /// Removes two-factor authentication. All logins and passkeys end if their role depends on it,
    /// and also if an administrator removes it, because the lost phone may be logged in.
    ///
    /// @return whether there was one
    boolean remove(CustomerId id, CustomerId removedBy) {
        return transaction.execute(_ -> {
            var user = users.findLockedById(id.value()).orElse(null);
            if (user == null || !factors.delete(id)) {
                return false;
            }
            if (factors.isRequiredFor(user) || !removedBy.equals(id)) {
                passkeys.removeAll(id);
                sessions.endAllBut(null, id);
            }
            if (!removedBy.equals(id)) {
                securityChanges.reportAbout(
                        user, SecurityChange.TWO_FACTOR_RESET, removedBy, List.of());
                recovery.recover(user);
            }
            return true;
        });
    }
}
