package com.winemall.user.email;

import com.winemall.contracts.Language;
import com.winemall.contracts.SaleId;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.RetryLaterException;
import com.winemall.user.consent.MarketingConsentService;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.MarketingChoice;
import com.winemall.user.domain.NewUser;
import com.winemall.user.domain.RegisterUsersHandler;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.password.PasswordHasher;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Subscribes an address to marketing emails without a login (double opt-in). Until the mailbox's
/// owner confirms, only the link exists. The link gives consent and nothing else: it opens no
/// session, and confirms no account's address (ADR 113).
@Component
@Transactional
public class SubscribeHandler {

    private static final Logger log = LoggerFactory.getLogger(SubscribeHandler.class);

    private static final int NAME_LENGTH_MAX = 100;

    private final UserRepository users;
    private final EmailTokenRepository tokens;
    private final AccessLinkSender links;
    private final RegisterUsersHandler registerUsers;
    private final ReplaceAccountHandler replaceAccount;
    private final MarketingConsentService consents;
    private final PasswordHasher passwords;

    SubscribeHandler(
            UserRepository users,
            EmailTokenRepository tokens,
            AccessLinkSender links,
            RegisterUsersHandler registerUsers,
            ReplaceAccountHandler replaceAccount,
            MarketingConsentService consents,
            PasswordHasher passwords) {
        this.users = users;
        this.tokens = tokens;
        this.links = links;
        this.registerUsers = registerUsers;
        this.replaceAccount = replaceAccount;
        this.consents = consents;
        this.passwords = passwords;
    }

    void request(EmailAddress email, Language language, @Nullable UUID saleId) {
        links.sendSubscriptionLink(email, language, saleId);
    }

    /// Sends the link to a guest's address. The limit of the client's network must not stop a
    /// checkout or a correction, so it only withholds the link.
    public void requestFor(User guest) {
        try {
            request(new EmailAddress(guest.email()), guest.locale(), null);
        } catch (RetryLaterException e) {
            log.atInfo()
                    .addKeyValue("customerId", guest.id())
                    .addKeyValue("reason", e.problem().code())
                    .log("subscription link not sent");
        }
    }

    /// @param language the language of the emails if the address has no account
    /// @return the release that the subscriber is reminded of, if any
    /// @throws ProblemException `INVALID_LINK`, `UNDER_AGE`, or `EMAIL_TAKEN` after a concurrent
    ///   sign-up
    @Nullable SaleId confirm(Secret token, Language language) {
        var link = tokens.consumeForSubscription(token).orElseThrow(InvalidLinkException::new);
        var user = ownerOf(new EmailAddress(link.email()), language);
        consents.decide(user, true, MarketingChoice.Source.LINK);
        if (link.saleId() == null) {
            return null;
        }
        var release = new SaleId(link.saleId());
        links.requestReminder(user, release);
        return release;
    }

    /// An unconfirmed account may be a stranger's, so it must not get the owner's consent.
    private User ownerOf(EmailAddress email, Language language) {
        var holder = users.findLockedByEmailKey(email.key()).orElse(null);
        if (holder == null) {
            return addSubscriber(email, language);
        }
        return holder.isProvisional()
                ? replaceAccount.replace(holder, () -> addSubscriber(email, language))
                : holder;
    }

    /// The address stands in for the name, as in an import without names. Emails omit such a name.
    private User addSubscriber(EmailAddress email, Language language) {
        var address = email.value();
        var name = address.substring(Math.max(0, address.length() - NAME_LENGTH_MAX));
        return registerUsers.addSubscriber(
                NewUser.withoutPassword(email, name, language, passwords));
    }
}
