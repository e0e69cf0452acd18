package com.winemall.user.email;

import com.winemall.contracts.user.LinkRequest.PasswordChanged;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.passkey.PasskeyRepository;
import com.winemall.user.session.SessionRepository;
import com.winemall.user.staff.AccountRecovery;
import java.time.Clock;
import org.springframework.stereotype.Component;

/// Replaces a password, and ends every other way into the account: its logins, its passkeys and the
/// links in its emails. A stranger who knew the old password may have any of them.
@Component
public class PasswordChangeService {

    private final AccountRecovery recovery;
    private final PasskeyRepository passkeys;
    private final SessionRepository sessions;
    private final EmailTokenRepository tokens;
    private final MailboxQuota quota;
    private final UserEventPublisher events;
    private final Clock clock;

    PasswordChangeService(
            AccountRecovery recovery,
            PasskeyRepository passkeys,
            SessionRepository sessions,
            EmailTokenRepository tokens,
            MailboxQuota quota,
            UserEventPublisher events,
            Clock clock) {
        this.recovery = recovery;
        this.passkeys = passkeys;
        this.sessions = sessions;
        this.tokens = tokens;
        this.quota = quota;
        this.events = events;
        this.clock = clock;
    }

    /// Also confirms the change by email, unless this is the first password.
    ///
    /// @param user the locked user, which the caller saves afterwards
    public void change(User user, String newHash) {
        revokeAccess(user);
        if (user.hasPassword() && quota.takeForNotice(user)) {
            events.publishRequest(
                    new PasswordChanged(
                            user.id(),
                            user.version(),
                            user.email(),
                            user.locale().code(),
                            clock.instant()));
        }
        user.changePassword(newHash);
    }

    /// @param user the locked user, whose password the caller replaces
    void revokeAccess(User user) {
        recovery.recover(user);
        passkeys.removeAll(user.id());
        sessions.endAll(user.id(), user.version());
        tokens.deleteAll(user.id());
    }
}
