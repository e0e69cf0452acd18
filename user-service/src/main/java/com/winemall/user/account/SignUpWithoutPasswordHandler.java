package com.winemall.user.account;

import com.winemall.user.consent.MarketingConsentService;
import com.winemall.user.domain.EmailAddress;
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

/// Adds a user who signs up with a login link. The age is checked as for all others.
@Component
@Transactional
public class SignUpWithoutPasswordHandler {

    private final RegisterUsersHandler registerUsers;
    private final ConfirmEmailHandler confirmEmail;
    private final MarketingConsentService consents;
    private final PasswordHasher passwords;
    private final ProofOfWorkService proofs;
    private final UserRepository users;
    private final ClaimAccountHandler claimAccount;

    SignUpWithoutPasswordHandler(
            RegisterUsersHandler registerUsers,
            ConfirmEmailHandler confirmEmail,
            MarketingConsentService consents,
            PasswordHasher passwords,
            ProofOfWorkService proofs,
            UserRepository users,
            ClaimAccountHandler claimAccount) {
        this.registerUsers = registerUsers;
        this.confirmEmail = confirmEmail;
        this.consents = consents;
        this.passwords = passwords;
        this.proofs = proofs;
        this.users = users;
        this.claimAccount = claimAccount;
    }

    /// Creates the account for an address that a login link has proved. A subscriber keeps their
    /// account and their consent.
    ///
    /// @throws ProblemException `PROOF_REQUIRED`, or `EMAIL_TAKEN` if another account has confirmed
    ///   the same mailbox
    public User handle(EmailAddress email, LinkSignUp signUp) {
        proofs.require(email, signUp.proof()).ifPresent(proofs::spend);
        var user =
                users.findLockedByEmailKey(email.key())
                        .filter(User::isOnlySubscriber)
                        .orElseGet(() -> register(email, signUp));
        user.markBeganWithLink();
        if (user.isUnclaimed()) {
            claimAccount.claim(user, signUp.name(), signUp.locale());
        } else {
            confirmEmail.confirm(user, email);
        }
        if (Boolean.TRUE.equals(signUp.marketing())) {
            consents.decide(user, true, MarketingChoice.Source.SIGN_UP);
        }
        return user;
    }

    private User register(EmailAddress email, LinkSignUp signUp) {
        return registerUsers.handle(
                NewUser.withoutPassword(email, signUp.name(), signUp.locale(), passwords));
    }
}
