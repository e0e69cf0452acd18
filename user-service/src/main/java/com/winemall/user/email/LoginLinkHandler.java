package com.winemall.user.email;

import com.winemall.contracts.Language;
import com.winemall.starter.secret.Secret;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.email.EmailTokenRepository.Purpose;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Sends and redeems login links (magic links). A link opens an account that has no other
/// credential, or creates one, so it bypasses no password and no second factor (ADR 113).
@Component
@Transactional
public class LoginLinkHandler {

    private final UserRepository users;
    private final EmailTokenRepository tokens;
    private final AccessLinkSender links;
    private final ClaimAccountHandler claimAccount;
    private final MailboxQuota quota;

    LoginLinkHandler(
            UserRepository users,
            EmailTokenRepository tokens,
            AccessLinkSender links,
            ClaimAccountHandler claimAccount,
            MailboxQuota quota) {
        this.users = users;
        this.tokens = tokens;
        this.links = links;
        this.claimAccount = claimAccount;
        this.quota = quota;
    }

    /// An account that a link must not open gets a password reset link, so that its owner does not
    /// wait in vain.
    ///
    /// @param language the language of the email if the address has no account
    public void send(EmailAddress email, Language language) {
        boolean mayEmailNewAddress = quota.takeForLoginRequest();
        var user = users.findLockedByEmailKey(email.key()).orElse(null);
        if (user == null) {
            if (mayEmailNewAddress) {
                links.sendSignUpLink(email, language);
            }
        } else if (user.logsInByLink()) {
            links.sendLoginLink(user);
        } else {
            links.sendResetLink(user);
        }
    }

    /// Redeems a link, and invalidates the account's other links.
    ///
    /// @param signUp creates the account if the link's address has none, or only that of a
    ///   subscriber
    /// @return the locked user, for whom the caller opens a session in the same transaction
    /// @throws ProblemException `INVALID_LINK`, or `EMAIL_TAKEN` if another account has confirmed
    ///   the mailbox
    @Transactional(propagation = Propagation.MANDATORY)
    public User redeem(Secret token, Function<EmailAddress, User> signUp) {
        var user =
                tokens.consumeForSignUp(token)
                        .map(email ->
                                users.findLockedByEmailKey(email.key())
                                        .orElseGet(() -> signUp.apply(email)))
                        .or(() -> accountOf(token))
                        .filter(User::logsInByLink)
                        .orElseThrow(InvalidLinkException::new);
        if (user.isOnlySubscriber()) {
            return signUp.apply(new EmailAddress(user.email()));
        }
        tokens.deleteAll(user.id());
        if (user.isUnclaimed()) {
            user.markBeganWithLink();
            claimAccount.claim(user, user.name(), null);
        }
        return user;
    }

    private Optional<User> accountOf(Secret token) {
        return tokens.find(token, Purpose.LOG_IN)
                .flatMap(link -> users.findLockedById(link.customerId()))
                // Another request may have used the token before this one got the lock.
                .filter(_ -> tokens.find(token, Purpose.LOG_IN).isPresent());
    }
}
