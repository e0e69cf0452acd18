package com.winemall.user.email;

import com.winemall.contracts.Language;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ProblemException;
import com.winemall.user.consent.MarketingConsentService;
import com.winemall.user.domain.AccountDeletedException;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.MarketingChoice.Source;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.email.EmailTokenRepository.Purpose;
import com.winemall.user.email.EmailTokenRepository.Requester;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Hands an imported account to its owner, who has to prove that they read its mailbox. The account
/// keeps its id, and with it its groups and its shares in allocations. The age is checked
/// afterwards, as for every user.
@Component
@Transactional
public class ClaimAccountHandler {

    private static final Logger log = LoggerFactory.getLogger(ClaimAccountHandler.class);

    private final UserRepository users;
    private final EmailTokenRepository tokens;
    private final ConfirmEmailHandler confirmEmail;
    private final MarketingConsentService consents;
    private final AccessLinkSender links;

    ClaimAccountHandler(
            UserRepository users,
            EmailTokenRepository tokens,
            ConfirmEmailHandler confirmEmail,
            MarketingConsentService consents,
            AccessLinkSender links) {
        this.users = users;
        this.tokens = tokens;
        this.confirmEmail = confirmEmail;
        this.consents = consents;
        this.links = links;
    }

    /// Sends the link that claims an unclaimed account.
    ///
    /// @return false if no link was sent, because the limit of links is reached
    public boolean sendLink(User user, Requester requester) {
        return links.sendClaimLink(user, requester, false);
    }

    /// Sends the link as one of many, in an email that waits for more urgent ones.
    ///
    /// @param user the user, which must be locked and unclaimed
    /// @return false if no link was sent, because the user has a valid one from staff
    public boolean inviteWithGroup(User user) {
        return !tokens.hasLinkFromStaff(user.id(), Purpose.CLAIM_ACCOUNT)
                && links.sendClaimLink(user, Requester.STAFF, true);
    }

    /// Returns the account that a link would claim.
    ///
    /// @throws ProblemException `INVALID_LINK`
    User find(Secret token) {
        var link = tokens.find(token, Purpose.CLAIM_ACCOUNT).orElseThrow(InvalidLinkException::new);
        return users.findOneById(link.customerId()).orElseThrow(AccountDeletedException::new);
    }

    /// @param marketing the marketing consent, or null to keep the imported one
    /// @throws ProblemException `INVALID_LINK`, or `EMAIL_TAKEN` if another user has confirmed the
    ///   same mailbox
    void claimByLink(
            Secret token,
            String name,
            @Nullable Language language,
            String passwordHash,
            @Nullable Boolean marketing) {
        var link = tokens.find(token, Purpose.CLAIM_ACCOUNT).orElseThrow(InvalidLinkException::new);
        var user =
                users.findLockedById(link.customerId()).orElseThrow(AccountDeletedException::new);
        // Another request may have used the token before this one got the lock.
        if (tokens.find(token, Purpose.CLAIM_ACCOUNT).isEmpty()) {
            throw new InvalidLinkException();
        }
        user.changePassword(passwordHash);
        claim(user, name, language);
        if (marketing != null) {
            consents.decide(user, marketing, Source.SIGN_UP);
        }
    }

    /// @param user the locked user, whose mailbox ownership the caller has verified
    /// @param language the language, or null to keep the imported one
    public void claim(User user, String name, @Nullable Language language) {
        user.claim();
        user.changeProfile(name, language == null ? user.locale() : language);
        if (language != null) {
            user.markLocaleChosen();
        }
        // This also publishes the change.
        confirmEmail.confirm(user, new EmailAddress(user.email()));
        tokens.deleteAll(user.id());
        log.atInfo().addKeyValue("customerId", user.id()).log("account claimed");
    }
}
