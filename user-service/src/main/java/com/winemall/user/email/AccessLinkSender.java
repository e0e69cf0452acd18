package com.winemall.user.email;

import com.winemall.contracts.user.LinkRequest.LoginLinkRequested;
import com.winemall.contracts.user.LinkRequest.PasswordResetRequested;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.email.EmailTokenRepository.Purpose;
import com.winemall.user.email.EmailTokenRepository.Requester;
import java.time.Clock;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Emails the links that give access to an account, within the limits of the account and its
/// mailbox.
@Component
class AccessLinkSender {

    private final EmailTokenRepository tokens;
    private final MailboxQuota quota;
    private final UserEventPublisher events;
    private final Clock clock;

    AccessLinkSender(
            EmailTokenRepository tokens,
            MailboxQuota quota,
            UserEventPublisher events,
            Clock clock) {
        this.tokens = tokens;
        this.quota = quota;
        this.events = events;
        this.clock = clock;
    }

    void sendResetLink(User user) {
        sealedToken(user, Purpose.RESET_PASSWORD)
                .map(token ->
                        new PasswordResetRequested(
                                user.id(),
                                user.version(),
                                user.email(),
                                user.locale().code(),
                                token,
                                clock.instant()))
                .ifPresent(events::publishRequest);
    }

    /// @return false if no link was sent, because the limit of links is reached
    boolean sendLoginLink(User user) {
        var request =
                sealedToken(user, Purpose.LOG_IN)
                        .map(token ->
                                new LoginLinkRequested(
                                        user.id(),
                                        user.version(),
                                        user.email(),
                                        user.locale().code(),
                                        token,
                                        clock.instant()));
        request.ifPresent(events::publishRequest);
        return request.isPresent();
    }

    private Optional<String> sealedToken(User user, Purpose purpose) {
        return tokens.create(
                        user.id(),
                        purpose,
                        user.email(),
                        Requester.VISITOR,
                        () ->
                                user.emailConfirmed()
                                        || user.isUnclaimed()
                                        || quota.take(new EmailAddress(user.email())))
                .map(events::seal);
    }
}
