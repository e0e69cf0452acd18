package com.winemall.user.deletion;

import com.winemall.starter.database.PersonalDataEraser;
import com.winemall.user.domain.AccountDeletionListener;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.FormerMailboxRepository;
import com.winemall.user.domain.OptedOut;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.session.RevocationRepository;
import java.util.List;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/// Removes a user and what this service stores about them.
@Component
class AccountEraser {

    private final UserRepository users;
    private final FormerMailboxRepository mailboxes;
    private final PersonalDataEraser personalData;
    private final RevocationRepository revocations;
    private final List<AccountDeletionListener> listeners;
    private final ApplicationEventPublisher events;

    AccountEraser(
            UserRepository users,
            FormerMailboxRepository mailboxes,
            PersonalDataEraser personalData,
            RevocationRepository revocations,
            List<AccountDeletionListener> listeners,
            ApplicationEventPublisher events) {
        this.users = users;
        this.mailboxes = mailboxes;
        this.personalData = personalData;
        this.revocations = revocations;
        this.listeners = listeners;
        this.events = events;
    }

    /// @param user the user, locked by the caller's transaction
    void erase(User user) {
        // The address of an unclaimed account is retained so that it is not imported again.
        if (user.emailConfirmed() || user.isUnclaimed()) {
            mailboxes.add(new EmailAddress(user.email()));
            events.publishEvent(OptedOut.of(List.of(user)));
        }
        revocations.revoke(user.id(), user.version());
        listeners.forEach(listener -> listener.beforeDeletion(user.id()));
        users.delete(user);
        personalData.erase(List.of(user.id()));
    }
}
