package com.winemall.user.email;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.LinkRequest.EmailConfirmationRequested;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.email.EmailTokenRepository.AskedBy;
import com.winemall.user.email.EmailTokenRepository.Purpose;
import com.winemall.user.member.AccountDeletedException;
import com.winemall.user.member.EmailAddress;
import com.winemall.user.member.EmailLockRepository;
import com.winemall.user.member.EmailTakenException;
import com.winemall.user.member.FormerMailboxRepository;
import com.winemall.user.member.FreshLoginRequiredException;
import com.winemall.user.member.Member;
import com.winemall.user.member.MemberEventPublisher;
import com.winemall.user.member.MemberRepository;
import com.winemall.user.member.PasswordVerifier;
import com.winemall.user.member.VerifiedPassword;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Confirms e-mail addresses by a link in a mail. A new address replaces the old one only once it
/// is confirmed.
@Component
@Transactional
public class ConfirmEmailHandler {

    private static final Logger log = LoggerFactory.getLogger(ConfirmEmailHandler.class);

    private final MemberRepository members;
    private final EmailLockRepository emailLocks;
    private final PasswordVerifier verifier;
    private final EmailTokenRepository tokens;
    private final MailboxQuota quota;
    private final AccessLinkSender links;
    private final FormerMailboxRepository mailboxes;
    private final MemberEventPublisher events;
    private final Clock clock;

    ConfirmEmailHandler(
            MemberRepository members,
            EmailLockRepository emailLocks,
            PasswordVerifier verifier,
            EmailTokenRepository tokens,
            MailboxQuota quota,
            AccessLinkSender links,
            FormerMailboxRepository mailboxes,
            MemberEventPublisher events,
            Clock clock) {
        this.members = members;
        this.emailLocks = emailLocks;
        this.verifier = verifier;
        this.tokens = tokens;
        this.quota = quota;
        this.links = links;
        this.mailboxes = mailboxes;
        this.events = events;
        this.clock = clock;
    }

    /// Sends a link to the member's own address, or to a new one.
    ///
    /// @throws EmailTakenException if the address belongs to another member
    void request(VerifiedPassword verified, EmailAddress email) {
        requestIfFree(verifier.lock(verified), email);
    }

    /// Lets a member without a password correct a mistyped address. Such a member cannot set a
    /// password first, because that link would go to the wrong address. A fresh login at the
    /// provider is required instead, because the owner of the new address can take over the
    /// account.
    ///
    /// @param providerLogin when the caller came back from a provider, if the access token says so
    /// @return false if the member has a password or a confirmed address
    /// @throws ProblemException `FRESH_LOGIN_REQUIRED`
    boolean correct(CustomerId id, EmailAddress email, @Nullable Instant providerLogin) {
        var member = members.findLockedById(id.value()).orElseThrow(AccountDeletedException::new);
        if (member.hasPassword() || member.emailConfirmed()) {
            return false;
        }
        FreshLoginRequiredException.check(providerLogin, clock.instant());
        requestIfFree(member, email);
        return true;
    }

    private void requestIfFree(Member member, EmailAddress email) {
        members.findByEmailKey(email.key())
                .filter(holder -> !holder.id().equals(member.id()))
                .ifPresent(_ -> {
                    throw new EmailTakenException();
                });
        request(member, email);
    }

    /// Sends the link to the member's own address once more, unless it is confirmed.
    ///
    /// @return false if no link was sent, because the limit of links is reached
    boolean requestAgain(CustomerId id) {
        var member = members.findLockedById(id.value()).orElseThrow(AccountDeletedException::new);
        return member.emailConfirmed() || request(member, new EmailAddress(member.email()));
    }

    /// @return false if no link was sent, because the limit of links is reached
    public boolean request(Member member, EmailAddress email) {
        if (member.isGuest()) {
            // A confirmation link would leave a stranger who typed the address logged in.
            return links.sendLoginLink(member);
        }
        var request =
                tokens.create(
                                member.id(),
                                Purpose.CONFIRM_EMAIL,
                                email.value(),
                                AskedBy.VISITOR,
                                () -> quota.take(email))
                        .map(token ->
                                new EmailConfirmationRequested(
                                        member.id(),
                                        member.version(),
                                        email.value(),
                                        addressToNotify(member, email),
                                        member.locale().code(),
                                        events.seal(token),
                                        clock.instant()));
        request.ifPresent(events::publishRequest);
        return request.isPresent();
    }

    /// Returns the address that is told of its replacement, if any. An unconfirmed one may be a
    /// stranger's, so the notice counts against its quota.
    private @Nullable String addressToNotify(Member member, EmailAddress wanted) {
        if (member.email().equals(wanted.value())) {
            return null;
        }
        return member.emailConfirmed() || quota.take(new EmailAddress(member.email()))
                ? member.email()
                : null;
    }

    /// Confirms the address of a link. Opening the link again does no harm.
    ///
    /// @throws ProblemException `INVALID_LINK`, or `EMAIL_TAKEN` if another member has the address
    ///   or has confirmed the same mailbox
    void confirm(Secret token) {
        var link = tokens.find(token, Purpose.CONFIRM_EMAIL).orElseThrow(InvalidLinkException::new);
        var member =
                members.findLockedById(link.customerId()).orElseThrow(AccountDeletedException::new);
        confirm(member, new EmailAddress(link.email()));
    }

    /// Confirms an address whose ownership another emailed link has proved. If another account has
    /// confirmed the same mailbox, the address stays unconfirmed, and that link still works.
    ///
    /// @param member the locked member
    void confirmIfFree(Member member) {
        var email = new EmailAddress(member.email());
        if (!member.emailConfirmed() && emailLocks.claimForConfirmation(member, email)) {
            confirm(member, email);
        }
    }

    /// @param member the member, which must be locked or new
    public void confirm(Member member, EmailAddress email) {
        if (!emailLocks.claimForConfirmation(member, email)) {
            throw new EmailTakenException();
        }
        boolean changed = !member.email().equals(email.value());
        if (!member.emailConfirmed() && mailboxes.include(email)) {
            // The time is rounded up, because access tokens carry it in whole seconds.
            member.countFrom(clock.instant().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1));
        } else if (member.emailConfirmed() && changed) {
            mailboxes.add(new EmailAddress(member.email()));
        }
        var membershipBefore = member.membership();
        member.confirmEmail(email, clock.instant());
        EmailTakenException.ifRefused(() -> members.saveAndFlush(member));
        if (changed) {
            tokens.deleteAll(member.id());
        }
        if (changed || !member.membership().equals(membershipBefore)) {
            events.publishChange(member);
        }
        log.atInfo()
                .addKeyValue("customerId", member.id())
                .addKeyValue("changed", changed)
                .log("email address confirmed");
    }
}
