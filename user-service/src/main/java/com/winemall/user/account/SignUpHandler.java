package com.winemall.user.account;

import com.winemall.contracts.Language;
import com.winemall.user.consent.MarketingConsentService;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.EmailTakenException;
import com.winemall.user.domain.MarketingChoice;
import com.winemall.user.domain.NewUser;
import com.winemall.user.domain.RegisterUsersHandler;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.email.ClaimAccountHandler;
import com.winemall.user.email.ConfirmEmailHandler;
import com.winemall.user.email.ConfirmationLinkSender;
import com.winemall.user.password.PasswordHasher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Adds a customer who signs up with a password or at a login provider.
@Component
@Transactional
public class SignUpHandler {

    private static final Logger log = LoggerFactory.getLogger(SignUpHandler.class);

    private final UserRepository users;
    private final RegisterUsersHandler registerUsers;
    private final ConfirmEmailHandler confirmEmail;
    private final ClaimAccountHandler claimAccount;
    private final MarketingConsentService consents;
    private final PasswordHasher passwords;
    private final ConfirmationLinkSender confirmationLinks;

    SignUpHandler(
            UserRepository users,
            RegisterUsersHandler registerUsers,
            ConfirmEmailHandler confirmEmail,
            ClaimAccountHandler claimAccount,
            MarketingConsentService consents,
            PasswordHasher passwords,
            ConfirmationLinkSender confirmationLinks) {
        this.users = users;
        this.registerUsers = registerUsers;
        this.confirmEmail = confirmEmail;
        this.claimAccount = claimAccount;
        this.consents = consents;
        this.passwords = passwords;
        this.confirmationLinks = confirmationLinks;
    }

    /// Adds an account whose address is confirmed later, by a link in an email.
    User withPassword(NewUser newUser, boolean marketing) {
        var user = registerUsers.signUp(newUser);
        consents.decide(user, marketing, MarketingChoice.Source.SIGN_UP);
        confirmationLinks.request(user, newUser.email());
        log.atInfo().addKeyValue("customerId", user.id()).log("user registered");
        return user;
    }

    /// An address that the provider has confirmed claims the imported account that has it, as the
    /// link in an email would.
    ///
    /// @param confirmed false if the address must be confirmed by email
    /// @param marketing true if the person consents; false leaves an imported consent as it is
    /// @throws EmailTakenException if the address is confirmed, but it or its mailbox has another
    ///   owner
    public User withProvider(
            EmailAddress email,
            boolean confirmed,
            String name,
            Language language,
            boolean marketing) {
        var user = users.findLockedByEmailKey(email.key()).orElse(null);
        if (user != null && user.isUnclaimed() && confirmed) {
            claimAccount.claim(user, name, language);
        } else {
            user = register(email, confirmed, name, language);
        }
        if (marketing) {
            consents.decide(user, true, MarketingChoice.Source.SIGN_UP);
        }
        return user;
    }

    private User register(EmailAddress email, boolean confirmed, String name, Language language) {
        var user = registerUsers.signUp(NewUser.withoutPassword(email, name, language, passwords));
        if (confirmed) {
            confirmEmail.confirm(user, email);
        } else {
            confirmationLinks.request(user, email);
        }
        return user;
    }
}
