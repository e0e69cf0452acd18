package com.winemall.user.email;

import com.winemall.tokens.Role;
import com.winemall.user.consent.MarketingConsentService;
import com.winemall.user.domain.AccountReplaced;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.NewUser;
import com.winemall.user.domain.RegisterUsersHandler;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.password.PasswordHasher;
import java.util.function.Supplier;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Turns [provisional][User#isProvisional] accounts into guests when the owner of their address has
/// proved the mailbox. The owner can claim their orders, and inherits no credential, age
/// verification, consent or block from a stranger (account pre-hijacking).
///
/// A subscriber becomes a guest too. Its consent came from the mailbox, so the owner inherits it.
@Component
@Transactional(propagation = Propagation.MANDATORY)
class ReplaceAccountHandler {

    private final UserRepository users;
    private final RegisterUsersHandler registerUsers;
    private final PasswordChangeService passwordChanges;
    private final PasswordHasher passwords;
    private final UserEventPublisher events;
    private final ApplicationEventPublisher listeners;
    private final MarketingConsentService consents;

    ReplaceAccountHandler(
            UserRepository users,
            RegisterUsersHandler registerUsers,
            PasswordChangeService passwordChanges,
            PasswordHasher passwords,
            UserEventPublisher events,
            ApplicationEventPublisher listeners,
            MarketingConsentService consents) {
        this.users = users;
        this.registerUsers = registerUsers;
        this.passwordChanges = passwordChanges;
        this.passwords = passwords;
        this.events = events;
        this.listeners = listeners;
        this.consents = consents;
    }

    /// Replaces all other accounts that [yield][User#yieldsEmail] this address. The caller stores
    /// and publishes the successor.
    void replaceOthers(EmailAddress email, User successor) {
        for (var other :
                users.findLockedByEmailKeyOrSharedEmailKeyOrderById(email.key(), email.key())) {
            if (other.yieldsEmail() && !other.id().equals(successor.id())) {
                if (other.isOnlySubscriber()) {
                    inherit(other, successor);
                }
                makeGuest(other);
                listeners.publishEvent(new AccountReplaced(other.id(), successor.id()));
            }
        }
    }

    /// Replaces a locked account with a new one, which has the same name and language.
    User replaceWithNew(User provisional, String passwordHash) {
        var newUser =
                new NewUser(
                        new EmailAddress(provisional.email()),
                        provisional.name(),
                        passwordHash,
                        provisional.locale(),
                        Role.CUSTOMER,
                        false);
        return replace(
                provisional,
                () ->
                        registerUsers.handle(
                                Boolean.TRUE.equals(provisional.profile().localeIsDefault())
                                        ? newUser.withLocaleAsDefault()
                                        : newUser));
    }

    /// Replaces a locked account with one that is added once the address is free.
    User replace(User provisional, Supplier<User> addSuccessor) {
        makeGuest(provisional);
        var successor = addSuccessor.get();
        listeners.publishEvent(new AccountReplaced(provisional.id(), successor.id()));
        return successor;
    }

    private void inherit(User subscriber, User successor) {
        consents.merge(subscriber, successor);
        for (var group : subscriber.groups()) {
            if (successor.canJoin(group)) {
                successor.join(group);
                subscriber.leaveGroup(group);
            }
        }
    }

    private void makeGuest(User provisional) {
        passwordChanges.revokeAccess(provisional);
        provisional.becomeGuest(passwords.none());
        events.publishChange(users.saveAndFlush(provisional));
    }
}
