package com.winemall.user.email;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.LinkRequest.EmailConfirmationRequested;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.authentication.FreshLoginRequiredException;
import com.winemall.user.authentication.PasswordVerifier;
import com.winemall.user.authentication.VerifiedPassword;
import com.winemall.user.domain.AccountDeletedException;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.email.EmailTokenRepository.Purpose;
import com.winemall.user.email.EmailTokenRepository.Requester;
import java.time.Clock;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Emails the links with which [ConfirmEmailHandler] confirms an address.
@Component
@Transactional
public class ConfirmationLinkSender {

    private final UserRepository users;
    private final PasswordVerifier verifier;
    private final EmailTokenRepository tokens;
    private final MailboxQuota quota;
    private final UserEventPublisher events;
    private final Clock clock;
    private final AccessLinkSender links;

    ConfirmationLinkSender(
            UserRepository users,
            PasswordVerifier verifier,
            EmailTokenRepository tokens,
            MailboxQuota quota,
            UserEventPublisher events,
            Clock clock,
            AccessLinkSender links) {
        this.users = users;
        this.verifier = verifier;
        this.tokens = tokens;
        this.quota = quota;
        this.events = events;
        this.clock = clock;
        this.links = links;
    }

    /// Sends a link to the user's own address, or to a new one.
    void request(VerifiedPassword verified, EmailAddress email) {
        request(verifier.lock(verified), email);
    }

    /// If the address has another owner, that owner is notified instead. The result is the same, so
    /// that the user does not learn of it.
    ///
    /// @param user an account, not a guest
    /// @return false if nothing was sent, because the limit of links is reached
    public boolean request(User user, EmailAddress email) {
        var token =
                tokens.create(
                        user.id(),
                        Purpose.CONFIRM_EMAIL,
                        email.value(),
                        Requester.VISITOR,
                        () -> quota.takeForAccount(email));
        token.ifPresent(it -> send(user, email, it));
        return token.isPresent();
    }

    /// Lets a user without a password correct a mistyped address. Such a user cannot set a password
    /// first, because that link would go to the wrong address. A fresh login at the provider is
    /// required instead, because the owner of the new address can take over the account.
    ///
    /// @param providerLogin when the caller came back from a provider, if the access token says so
    /// @return false if the user is a guest, or has a password or a confirmed address
    /// @throws ProblemException `FRESH_LOGIN_REQUIRED`
    boolean correct(CustomerId id, EmailAddress email, @Nullable Instant providerLogin) {
        var user = users.findLockedById(id.value()).orElseThrow(AccountDeletedException::new);
        if (user.isGuest() || user.hasPassword() || user.emailConfirmed()) {
            return false;
        }
        FreshLoginRequiredException.check(providerLogin, clock.instant());
        request(user, email);
        return true;
    }

    private void send(User user, EmailAddress email, Secret token) {
        boolean isChange = !user.email().equals(email.value());
        var owner =
                users.findByEmailKey(email.key())
                        .filter(it -> !it.id().equals(user.id()) && !it.isProvisional())
                        .orElse(null);
        if (owner != null && owner.isUnclaimed() && !isChange) {
            links.sendClaimLink(owner, Requester.VISITOR, false);
            return;
        }
        boolean isTaken = owner != null && !owner.yieldsEmail();
        events.publishRequest(
                new EmailConfirmationRequested(
                        user.id(),
                        user.version(),
                        email.value(),
                        isChange && quota.takeForNotice(user) ? user.email() : null,
                        user.locale().code(),
                        events.seal(token),
                        clock.instant(),
                        isTaken ? Boolean.TRUE : null,
                        null));
    }
}
