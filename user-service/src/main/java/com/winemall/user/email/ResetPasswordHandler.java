package com.winemall.user.email;

import com.winemall.starter.secret.Secret;
import com.winemall.user.domain.AccountDeletedException;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.email.EmailTokenRepository.Purpose;
import com.winemall.user.password.LoginAttemptLimiter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Sets the password for a reset link or for the recovery link of an administrator.
@Component
@Transactional
class ResetPasswordHandler {

    private static final Logger log = LoggerFactory.getLogger(ResetPasswordHandler.class);

    private final UserRepository users;
    private final EmailTokenRepository tokens;
    private final ConfirmEmailHandler confirmEmail;
    private final RecoverAdministratorHandler recoverAdministrator;
    private final LoginAttemptLimiter attempts;
    private final PasswordChangeService passwordChanges;
    private final ReplaceAccountHandler replaceAccount;

    ResetPasswordHandler(
            UserRepository users,
            EmailTokenRepository tokens,
            ConfirmEmailHandler confirmEmail,
            RecoverAdministratorHandler recoverAdministrator,
            LoginAttemptLimiter attempts,
            PasswordChangeService passwordChanges,
            ReplaceAccountHandler replaceAccount) {
        this.users = users;
        this.tokens = tokens;
        this.confirmEmail = confirmEmail;
        this.recoverAdministrator = recoverAdministrator;
        this.attempts = attempts;
        this.passwordChanges = passwordChanges;
        this.replaceAccount = replaceAccount;
    }

    /// @param client the network whose lockout after wrong passwords is lifted
    User handle(
            Secret token,
            Purpose purpose,
            EmailTokenRepository.EmailToken link,
            String hash,
            String client) {
        attempts.reset(link.email(), client);
        var user =
                users.findLockedById(link.customerId()).orElseThrow(AccountDeletedException::new);
        // Another request may have used the token before this one got the lock.
        if (tokens.find(token, purpose).isEmpty()) {
            throw new InvalidLinkException();
        }
        var account = withPassword(user, hash);
        confirmEmail.confirmIfFree(account);
        if (purpose == Purpose.RECOVER_ADMINISTRATOR) {
            recoverAdministrator.handle(account);
        }
        log.atInfo().addKeyValue("customerId", account.id()).log("password reset");
        return account;
    }

    private User withPassword(User user, String hash) {
        if (user.isProvisional()) {
            return replaceAccount.replaceWithNew(user, hash);
        }
        passwordChanges.change(user, hash);
        users.saveAndFlush(user);
        return user;
    }
}
