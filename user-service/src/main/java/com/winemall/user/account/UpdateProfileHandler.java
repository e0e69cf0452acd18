package com.winemall.user.account;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.Patch;
import com.winemall.user.email.PasswordChangeService;
import com.winemall.user.member.AccountDeletedException;
import com.winemall.user.member.Member;
import com.winemall.user.member.MemberEventPublisher;
import com.winemall.user.member.MemberRepository;
import com.winemall.user.member.PasswordVerifier;
import com.winemall.user.member.PersonName;
import com.winemall.user.member.ShopLanguage;
import com.winemall.user.member.VerifiedPassword;
import com.winemall.user.password.PasswordHasher;
import com.winemall.user.password.PasswordLength;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Changes a member's name, language and password: everything in the request, or nothing. A new
/// password ends all logins.
@Component
class UpdateProfileHandler {

    private static final Logger log = LoggerFactory.getLogger(UpdateProfileHandler.class);

    private final MemberRepository members;
    private final PasswordVerifier verifier;
    private final PasswordHasher passwords;
    private final PasswordChangeService passwordChanges;
    private final MemberEventPublisher events;
    private final TransactionOperations transaction;

    UpdateProfileHandler(
            MemberRepository members,
            PasswordVerifier verifier,
            PasswordHasher passwords,
            PasswordChangeService passwordChanges,
            MemberEventPublisher events,
            TransactionOperations transaction) {
        this.members = members;
        this.verifier = verifier;
        this.passwords = passwords;
        this.passwordChanges = passwordChanges;
        this.events = events;
        this.transaction = transaction;
    }

    Member handle(CustomerId id, UpdateProfile update) {
        return transaction.execute(_ ->
                apply(
                        update,
                        members.findLockedById(id.value())
                                .orElseThrow(AccountDeletedException::new)));
    }

    Member handle(VerifiedPassword verified, UpdateProfile update, Secret newPassword) {
        var hash = passwords.hash(newPassword);
        return transaction.execute(_ -> {
            var member = verifier.lock(verified);
            passwordChanges.change(member, hash);
            log.atInfo().addKeyValue("customerId", member.id()).log("password changed");
            return apply(update, member);
        });
    }

    private Member apply(UpdateProfile update, Member member) {
        boolean changed =
                member.changeProfile(
                        Objects.requireNonNullElse(update.name(), member.name()),
                        Objects.requireNonNullElse(update.locale(), member.locale()));
        changed |= update.locale() != null && member.markLocaleChosen();
        members.saveAndFlush(member);
        if (changed) {
            events.publishChange(member);
        }
        return member;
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
