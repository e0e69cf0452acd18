package com.winemall.user.email;

import com.winemall.contracts.Language;
import com.winemall.contracts.user.LinkRequest.AccountClaimRequested;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.consent.MarketingConsentService;
import com.winemall.user.email.EmailTokenRepository.AskedBy;
import com.winemall.user.email.EmailTokenRepository.Purpose;
import com.winemall.user.member.AccountDeletedException;
import com.winemall.user.member.MarketingChoice.Source;
import com.winemall.user.member.EmailAddress;
import com.winemall.user.member.Member;
import com.winemall.user.member.MemberEventPublisher;
import com.winemall.user.member.MemberRepository;
import java.time.Clock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Hands an imported account to its owner, who has to prove that they read its mailbox. The account
/// keeps its id, and with it its groups and its shares in allocations. The age is checked
/// afterwards, as for every member.
@Component
@Transactional
public class ClaimAccountHandler {

    private static final Logger log = LoggerFactory.getLogger(ClaimAccountHandler.class);

    private final MemberRepository members;
    private final EmailTokenRepository tokens;
    private final ConfirmEmailHandler confirmEmail;
    private final MarketingConsentService consents;
    private final MemberEventPublisher events;
    private final Clock clock;

    ClaimAccountHandler(
            MemberRepository members,
            EmailTokenRepository tokens,
            ConfirmEmailHandler confirmEmail,
            MarketingConsentService consents,
            MemberEventPublisher events,
            Clock clock) {
        this.members = members;
        this.tokens = tokens;
        this.confirmEmail = confirmEmail;
        this.consents = consents;
        this.events = events;
        this.clock = clock;
    }

    /// Sends the link that claims an unclaimed account. The [MailboxQuota] does not apply, because
    /// the address comes from the merchant, and a stranger could use that quota up by signing up.
    ///
    /// @return false if no link was sent, because the limit of links is reached
    public boolean sendLink(Member member, AskedBy askedBy) {
        return requestMail(member, askedBy, false);
    }

    /// Sends the link as one of many, in a mail that waits for more urgent ones.
    ///
    /// @param member the member, which must be locked and unclaimed
    /// @return false if no link was sent, because the member has a valid one from staff
    public boolean inviteWithGroup(Member member) {
        return !tokens.hasLinkFromStaff(member.id(), Purpose.CLAIM_ACCOUNT)
                && requestMail(member, AskedBy.STAFF, true);
    }

    private boolean requestMail(Member member, AskedBy askedBy, boolean toGroup) {
        var request =
                tokens.create(
                                member.id(),
                                Purpose.CLAIM_ACCOUNT,
                                member.email(),
                                askedBy,
                                () -> true)
                        .map(token ->
                                new AccountClaimRequested(
                                        member.id(),
                                        member.version(),
                                        member.email(),
                                        member.locale().code(),
                                        events.seal(token),
                                        toGroup,
                                        clock.instant()));
        request.ifPresent(events::publishRequest);
        return request.isPresent();
    }

    /// Returns the account that a link would claim.
    ///
    /// @throws ProblemException `INVALID_LINK`
    Member find(Secret token) {
        var link = tokens.find(token, Purpose.CLAIM_ACCOUNT).orElseThrow(InvalidLinkException::new);
        return members.findOneById(link.customerId()).orElseThrow(AccountDeletedException::new);
    }

    /// @param marketing the marketing consent, or null to keep the imported one
    /// @throws ProblemException `INVALID_LINK`, or `EMAIL_TAKEN` if another member has confirmed
    ///   the same mailbox
    void claimByLink(
            Secret token,
            String name,
            @Nullable Language language,
            String passwordHash,
            @Nullable Boolean marketing) {
        var link = tokens.find(token, Purpose.CLAIM_ACCOUNT).orElseThrow(InvalidLinkException::new);
        var member =
                members.findLockedById(link.customerId()).orElseThrow(AccountDeletedException::new);
        // Another request may have used the token before this one got the lock.
        if (tokens.find(token, Purpose.CLAIM_ACCOUNT).isEmpty()) {
            throw new InvalidLinkException();
        }
        member.changePassword(passwordHash);
        claim(member, name, language);
        if (marketing != null) {
            consents.decide(member, marketing, Source.SIGN_UP);
        }
    }

    /// @param member the locked member, whose mailbox ownership the caller has verified
    /// @param language the language, or null to keep the imported one
    public void claim(Member member, String name, @Nullable Language language) {
        member.claim();
        member.changeProfile(name, language == null ? member.locale() : language);
        if (language != null) {
            member.markLocaleChosen();
        }
        // This also publishes the change.
        confirmEmail.confirm(member, new EmailAddress(member.email()));
        tokens.deleteAll(member.id());
        log.atInfo().addKeyValue("customerId", member.id()).log("account claimed");
    }
}
