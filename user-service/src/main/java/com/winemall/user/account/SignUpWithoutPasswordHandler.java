package com.winemall.user.account;

import com.winemall.contracts.Language;
import com.winemall.tokens.Role;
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
import com.winemall.user.password.PasswordHasher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Adds a guest, or a user who logs in at a provider or with a link. The age is checked as for all
/// others.
@Component
@Transactional
public class SignUpWithoutPasswordHandler {

    private final UserRepository users;
    private final RegisterUsersHandler registerUsers;
    private final ConfirmEmailHandler confirmEmail;
    private final ClaimAccountHandler claimAccount;
    private final MarketingConsentService consents;
    private final PasswordHasher passwords;
    private final ProofOfWorkService proofs;

    SignUpWithoutPasswordHandler(
            UserRepository users,
            RegisterUsersHandler registerUsers,
            ConfirmEmailHandler confirmEmail,
            ClaimAccountHandler claimAccount,
            MarketingConsentService consents,
            PasswordHasher passwords,
            ProofOfWorkService proofs) {
        this.users = users;
        this.registerUsers = registerUsers;
        this.confirmEmail = confirmEmail;
        this.claimAccount = claimAccount;
        this.consents = consents;
        this.passwords = passwords;
        this.proofs = proofs;
    }

    /// An address that the provider has confirmed claims the imported account that has it, as the
    /// link in an email would.
    ///
    /// @param confirmed false if the address must be confirmed by email
    /// @param marketing true if the person consents; false leaves an imported consent as it is
    /// @throws EmailTakenException if the address is confirmed, but it or its mailbox has another
    ///   owner
    public User handle(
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

    /// Always adds a new guest, even if an account or another guest has the address.
    public User handle(GuestSignUp guest) {
        var email = new EmailAddress(guest.email());
        proofs.require(email, guest.proof()).ifPresent(proofs::spend);
        return registerUsers.addGuest(newUser(email, guest.name(), guest.locale()));
    }

    /// Creates the account for an address that a login link has proved.
    ///
    /// @throws ProblemException `PROOF_REQUIRED`, or `EMAIL_TAKEN` if another account has confirmed
    ///   the same mailbox
    public User handle(EmailAddress email, LinkSignUp signUp) {
        proofs.require(email, signUp.proof()).ifPresent(proofs::spend);
        var user = registerUsers.handle(newUser(email, signUp.name(), signUp.locale()));
        user.markBeganWithLink();
        confirmEmail.confirm(user, email);
        consents.decide(
                user, Boolean.TRUE.equals(signUp.marketing()), MarketingChoice.Source.SIGN_UP);
        return user;
    }

    private NewUser newUser(EmailAddress email, String name, Language language) {
        return new NewUser(email, name, passwords.none(), language, Role.CUSTOMER, false);
    }

    private User register(EmailAddress email, boolean confirmed, String name, Language language) {
        var user = registerUsers.signUp(newUser(email, name, language));
        if (confirmed) {
            confirmEmail.confirm(user, email);
        } else {
            confirmEmail.request(user, email);
        }
        return user;
    }
}
