package com.winemall.user.email;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.UserProblem;
import com.winemall.user.authentication.PasswordVerifier;
import com.winemall.user.authentication.VerifiedPassword;
import com.winemall.user.domain.AccountDeletedException;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.EmailAddressLockRepository;
import com.winemall.user.domain.EmailTakenException;
import com.winemall.user.domain.FormerMailboxRepository;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.email.EmailTokenRepository.EmailToken;
import com.winemall.user.email.EmailTokenRepository.Purpose;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Confirms email addresses by a link in an email. A new address replaces the old one only once it
/// is confirmed.
@Component
@Transactional
public class ConfirmEmailHandler {

    private static final Logger log = LoggerFactory.getLogger(ConfirmEmailHandler.class);

    private final UserRepository users;
    private final EmailAddressLockRepository emailLocks;
    private final EmailTokenRepository tokens;
    private final FormerMailboxRepository mailboxes;
    private final UserEventPublisher events;
    private final Clock clock;
    private final ReplaceAccountHandler replaceAccount;
    private final PasswordVerifier verifier;

    ConfirmEmailHandler(
            UserRepository users,
            EmailAddressLockRepository emailLocks,
            EmailTokenRepository tokens,
            FormerMailboxRepository mailboxes,
            UserEventPublisher events,
            Clock clock,
            ReplaceAccountHandler replaceAccount,
            PasswordVerifier verifier) {
        this.users = users;
        this.emailLocks = emailLocks;
        this.tokens = tokens;
        this.mailboxes = mailboxes;
        this.events = events;
        this.clock = clock;
        this.replaceAccount = replaceAccount;
        this.verifier = verifier;
    }

    /// Confirms the address of a link. This takes both the link and the login, because a stranger
    /// may have requested the link. Opening it again does no harm.
    ///
    /// @param caller the user who is logged in, if any
    /// @throws ProblemException `INVALID_LINK`, `LOGIN_REQUIRED`, or `EMAIL_TAKEN` if the address
    ///   or its mailbox has another owner
    void confirm(Secret token, @Nullable CustomerId caller) {
        var link = linkOf(token);
        if (caller == null || !caller.value().equals(link.customerId())) {
            throw loginRequired(link);
        }
        confirm(
                token,
                users.findLockedById(link.customerId()).orElseThrow(AccountDeletedException::new));
    }

    /// Takes the password of the [requester][#requesterOf] in place of a login.
    void confirm(Secret token, VerifiedPassword requester) {
        confirm(token, verifier.lock(requester));
    }

    /// @throws ProblemException `INVALID_LINK`
    CustomerId requesterOf(Secret token) {
        return new CustomerId(linkOf(token).customerId());
    }

    /// Reads the link again, because the account may have been replaced before it was locked.
    private void confirm(Secret token, User locked) {
        confirm(locked, new EmailAddress(linkOf(token).email()));
    }

    private EmailToken linkOf(Secret token) {
        return tokens.find(token, Purpose.CONFIRM_EMAIL).orElseThrow(InvalidLinkException::new);
    }

    /// A new address cannot log in yet, so its owner is asked for the password alone.
    private ProblemException loginRequired(EmailToken link) {
        var user = users.findOneById(link.customerId()).orElseThrow(InvalidLinkException::new);
        return new ProblemException(
                UserProblem.LOGIN_REQUIRED,
                "Log in to the account that requested this link, or send its password",
                Map.of("askForPassword", user.hasPassword() && !user.email().equals(link.email())));
    }

    /// Confirms an address whose ownership another emailed link has proved. If another account has
    /// confirmed the same mailbox, the address stays unconfirmed, and that link still works.
    ///
    /// @param user the locked user
    void confirmIfFree(User user) {
        var email = new EmailAddress(user.email());
        if (emailLocks.claimForConfirmation(user, email)) {
            confirm(user, email);
        }
    }

    /// Gives an address to a user, and takes it from all accounts that [yield
    /// it][User#yieldsEmail].
    ///
    /// @param user the locked or new user, whose credentials the mailbox's owner has shown or set
    public void confirm(User user, EmailAddress email) {
        if (!emailLocks.claimForConfirmation(user, email)) {
            throw new EmailTakenException();
        }
        replaceAccount.replaceOthers(email, user);
        boolean changed = !user.email().equals(email.value());
        if (!user.emailConfirmed() && mailboxes.contains(email)) {
            // The time is rounded up, because access tokens carry it in whole seconds.
            user.countFrom(clock.instant().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1));
        } else if (user.emailConfirmed() && changed) {
            mailboxes.add(new EmailAddress(user.email()));
        }
        boolean wasConfirmed = user.emailConfirmed();
        user.confirmEmail(email, clock.instant());
        EmailTakenException.translate(() -> users.saveAndFlush(user));
        if (changed) {
            tokens.deleteAll(user.id());
        }
        if (changed && !wasConfirmed) {
            // Like a guest, the user has ordered with an address that may be another person's.
            events.publishEmailCorrection(user);
        } else if (changed || !wasConfirmed) {
            events.publishChange(user);
        }
        log.atInfo()
                .addKeyValue("customerId", user.id())
                .addKeyValue("changed", changed)
                .log("email address confirmed");
    }
}
