package com.winemall.user.email;

import com.winemall.user.domain.User;
import com.winemall.user.passkey.PasskeyRepository;
import com.winemall.user.session.SessionRepository;
import com.winemall.user.staff.AccountRecovery;
import org.springframework.stereotype.Component;

/// Replaces a password, and ends every other way into the account: its logins, its passkeys and the
/// links in its emails. A stranger who knew the old password may have any of them.
@Component
public class PasswordChangeService {

    private final AccountRecovery recovery;
    private final PasskeyRepository passkeys;
    private final SessionRepository sessions;
    private final EmailTokenRepository tokens;

    PasswordChangeService(
            AccountRecovery recovery,
            PasskeyRepository passkeys,
            SessionRepository sessions,
            EmailTokenRepository tokens) {
        this.recovery = recovery;
        this.passkeys = passkeys;
        this.sessions = sessions;
        this.tokens = tokens;
    }

    /// @param user the locked user, which the caller saves afterwards
    public void change(User user, String newHash) {
        recovery.recover(user);
        user.changePassword(newHash);
        passkeys.removeAll(user.id());
        sessions.endAll(user.id(), user.version());
        tokens.deleteAll(user.id());
    }
}
