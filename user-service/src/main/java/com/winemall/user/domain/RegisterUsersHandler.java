package com.winemall.user.domain;

import com.winemall.starter.IdGenerator;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Adds users and publishes their registration. [EmailAddressLockRepository] decides between two
/// sign-ups with the same email address.
@Component
@Transactional
public class RegisterUsersHandler {

    private final UserRepository users;
    private final ImportedUserRepository importedUsers;
    private final EmailAddressLockRepository emailLocks;
    private final UserEventPublisher events;
    private final IdGenerator ids;
    private final Clock clock;

    RegisterUsersHandler(
            UserRepository users,
            ImportedUserRepository importedUsers,
            EmailAddressLockRepository emailLocks,
            UserEventPublisher events,
            IdGenerator ids,
            Clock clock) {
        this.users = users;
        this.importedUsers = importedUsers;
        this.emailLocks = emailLocks;
        this.events = events;
        this.ids = ids;
        this.clock = clock;
    }

    /// @throws EmailTakenException if the address belongs to a user
    public User handle(NewUser newUser) {
        return handle(List.of(newUser)).getFirst();
    }

    /// @throws EmailTakenException if one of the addresses belongs to a user; then none is added
    public List<User> handle(List<NewUser> newUsers) {
        var now = clock.instant();
        return add(newUsers.stream().map(one -> new User(ids.next(), one, now)).toList());
    }

    /// Adds an unconfirmed customer, whether or not another account holds the address.
    ///
    /// @throws EmailTakenException if an account has both this address and this password hash
    public User signUp(NewUser newUser) {
        var user = new User(ids.next(), newUser, clock.instant());
        var key = newUser.email().key();
        // An account is locked before its address, here as everywhere.
        users.findLockedByEmailKey(key);
        if (!emailLocks.claimForSignUp(List.of(user))) {
            user.shareEmail();
        }
        var hash = newUser.passwordHash();
        if (users.findByEmailKey(key).filter(it -> it.passwordHash().equals(hash)).isPresent()
                || users.findFirstBySharedEmailKeyAndPasswordHashOrderById(key, hash).isPresent()) {
            throw new EmailTakenException();
        }
        addWithoutClaim(List.of(user));
        return user;
    }

    /// Returns a guest, which is not stored until it is [added][#addWithoutClaim].
    public User guest(NewUser newUser) {
        var user = new User(ids.next(), newUser, clock.instant());
        user.becomeGuest(newUser.passwordHash());
        return user;
    }

    /// Takes no lock and looks nothing up, so neither the result nor the duration shows whether an
    /// address is known.
    public void addWithoutClaim(List<User> added) {
        users.saveAllAndFlush(added);
        events.publishRegistrations(added);
    }

    /// Adds an account without a credential for an address whose owner has subscribed.
    ///
    /// @throws EmailTakenException if the address belongs to a user
    public User addSubscriber(NewUser newUser) {
        var user = new User(ids.next(), newUser, clock.instant());
        user.markSubscriber();
        return add(List.of(user)).getFirst();
    }

    /// Returns an account that its owner has yet to claim. It is not stored until it is
    /// [added][#addImported].
    public User imported(NewUser newUser) {
        var user = new User(ids.next(), newUser, clock.instant());
        user.markImported();
        return user;
    }

    /// The users do not become managed entities, so later changes of them are not stored.
    ///
    /// @throws EmailTakenException if one of the addresses belongs to a user; then none is added
    public void addImported(List<User> imported) {
        add(imported, importedUsers::add);
    }

    private List<User> add(List<User> added) {
        return add(added, users::saveAllAndFlush);
    }

    private List<User> add(List<User> added, Consumer<List<User>> insert) {
        if (!emailLocks.claimForSignUp(added)) {
            throw new EmailTakenException();
        }
        EmailTakenException.translate(() -> insert.accept(added));
        events.publishRegistrations(added);
        return added;
    }
}
