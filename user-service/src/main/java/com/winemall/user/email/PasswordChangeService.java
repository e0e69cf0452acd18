package com.winemall.user.email;

import com.winemall.user.member.Member;
import com.winemall.user.passkey.PasskeyRepository;
import com.winemall.user.session.SessionRepository;
import com.winemall.user.staff.AccountRecovery;
import org.springframework.stereotype.Component;

/// Replaces a password, and ends every other way into the account: its logins, its passkeys and the
/// links in its mails. A stranger who knew the old password may have any of them.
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

    /// @param member the locked member, which the caller saves afterwards
    public void change(Member member, String newHash) {
        recovery.recover(member);
        member.changePassword(newHash);
        passkeys.removeAll(member.id());
        sessions.endAll(member.id(), member.version());
        tokens.deleteAll(member.id());
    }
}
