package com.winemall.user.account;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.input.Patch;
import com.winemall.user.authentication.PasswordVerifier;
import com.winemall.user.authentication.VerifiedPassword;
import com.winemall.user.domain.AccountDeletedException;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.email.PasswordChangeService;
import com.winemall.user.password.LoginAttemptLimiter;
import com.winemall.user.password.PasswordHasher;
import com.winemall.user.password.PasswordLength;
import com.winemall.user.validation.PersonName;
import com.winemall.user.validation.ShopLanguage;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Changes a user's name, language and password: everything in the request, or nothing. A new
/// password ends all logins.
@Component
class UpdateProfileHandler {

    private static final Logger log = LoggerFactory.getLogger(UpdateProfileHandler.class);

    private final UserRepository users;
    private final PasswordVerifier verifier;
    private final PasswordHasher passwords;
    private final PasswordChangeService passwordChanges;
    private final UserEventPublisher events;
    private final TransactionOperations transaction;
    private final LoginAttemptLimiter attempts;

    UpdateProfileHandler(
            UserRepository users,
            PasswordVerifier verifier,
            PasswordHasher passwords,
            PasswordChangeService passwordChanges,
            UserEventPublisher events,
            TransactionOperations transaction,
            LoginAttemptLimiter attempts) {
        this.users = users;
        this.verifier = verifier;
        this.passwords = passwords;
        this.passwordChanges = passwordChanges;
        this.events = events;
        this.transaction = transaction;
        this.attempts = attempts;
    }

    User handle(CustomerId id, UpdateProfile update) {
        return transaction.execute(_ ->
                apply(
                        update,
                        users.findLockedById(id.value())
                                .orElseThrow(AccountDeletedException::new)));
    }

    User handle(VerifiedPassword verified, UpdateProfile update, Secret newPassword) {
        var before = verified.user();
        var hash =
                before.isProvisional()
                        ? passwords.hashForAddress(
                                newPassword, new EmailAddress(before.email()).key())
                        : passwords.hash(newPassword);
        return transaction.execute(_ -> {
            if (before.isProvisional()) {
                attempts.passwordChosen(before.email(), verified.client());
            }
            var user = verifier.lock(verified);
            passwordChanges.change(user, hash);
            log.atInfo().addKeyValue("customerId", user.id()).log("password changed");
            return apply(update, user);
        });
    }

    private User apply(UpdateProfile update, User user) {
        boolean changed =
                user.changeProfile(
                        Objects.requireNonNullElse(update.name(), user.name()),
                        Objects.requireNonNullElse(update.locale(), user.locale()));
        changed |= update.locale() != null && user.markLocaleChosen();
        users.saveAndFlush(user);
        if (changed) {
            events.publishChange(user);
        }
        return user;
    }

    /// A profile update. Omitted fields are unchanged.
    ///
    /// @param name the new name
    /// @param locale the preferred language
    /// @param password the new password; requires `currentPassword`
    /// @param currentPassword the current password
    record UpdateProfile(
            @Nullable @PersonName String name,
            @Nullable @ShopLanguage Language locale,
            @Nullable @PasswordLength Secret password,
            @Nullable @PasswordLength(min = 1) Secret currentPassword)
            implements Patch {}
}
