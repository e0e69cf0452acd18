package com.winemall.user.email;

import com.winemall.starter.secret.Secret;
import com.winemall.tokens.Role;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.email.EmailTokenRepository.Purpose;
import com.winemall.user.session.SessionRepository;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Sends and redeems login links (magic links). They open only accounts that have no other
/// credential, so they bypass none (ADR 113).
@Component
@Transactional
public class LoginLinkHandler {

    private final UserRepository users;
    private final EmailTokenRepository tokens;
    private final AccessLinkSender links;
    private final ClaimAccountHandler claimAccount;
    private final ConfirmEmailHandler confirmEmail;
    private final SessionRepository sessions;

    LoginLinkHandler(
            UserRepository users,
            EmailTokenRepository tokens,
            AccessLinkSender links,
            ClaimAccountHandler claimAccount,
            ConfirmEmailHandler confirmEmail,
            SessionRepository sessions) {
        this.users = users;
        this.tokens = tokens;
        this.links = links;
        this.claimAccount = claimAccount;
        this.confirmEmail = confirmEmail;
        this.sessions = sessions;
    }

    /// An account that a link must not open gets a password reset link, so that its owner does not
    /// wait in vain.
    public void send(EmailAddress email) {
        users.findLockedByEmailKey(email.key())
                .ifPresent(user -> {
                    if (mayLogInByLink(user)) {
                        links.sendLoginLink(user);
                    } else {
                        links.sendResetLink(user);
                    }
                });
    }

    /// Redeems a link and ends all sessions, because a stranger may have checked out with this
    /// address (account pre-hijacking).
    ///
    /// @return the locked user, for whom the caller opens a session in the same transaction
    @Transactional(propagation = Propagation.MANDATORY)
    public User redeem(Secret token) {
        var user =
                tokens.find(token, Purpose.LOG_IN)
                        .flatMap(link -> users.findLockedById(link.customerId()))
                        // Another request may have used the token before this one got the lock.
                        .filter(_ -> tokens.find(token, Purpose.LOG_IN).isPresent())
                        .filter(LoginLinkHandler::mayLogInByLink)
                        .orElseThrow(InvalidLinkException::new);
        tokens.deleteAll(user.id());
        sessions.endAllBut(null, user.id());
        confirmOwner(user);
        return user;
    }

    private void confirmOwner(User user) {
        if (user.isUnclaimed()) {
            user.markGuest();
            claimAccount.claim(user, user.name(), null);
        } else {
            confirmEmail.confirmIfFree(user);
        }
    }

    private static boolean mayLogInByLink(User user) {
        return user.isGuest()
                || (user.isUnclaimed() && !user.hasPassword() && user.role() == Role.CUSTOMER);
    }
}
