package com.winemall.user.staff;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.LinkRequest.StaffInvited;
import com.winemall.contracts.user.SecurityChange;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ProblemException;
import com.winemall.tokens.Role;
import com.winemall.user.UserProblem;
import com.winemall.user.domain.AccountBlockedException;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.domain.LastAdministratorGuard;
import com.winemall.user.domain.NewUser;
import com.winemall.user.domain.RegisterUsersHandler;
import com.winemall.user.domain.SecurityChangePublisher;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserEventPublisher;
import com.winemall.user.domain.UserRepository;
import com.winemall.user.passkey.PasskeyRepository;
import com.winemall.user.secret.RandomToken;
import com.winemall.user.session.RevocationRepository;
import com.winemall.user.session.SessionRepository;
import java.time.Clock;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Invites users to a role, gives it to them, takes it away, and records by whom.
@Component
@Transactional
public class StaffRoleService {

    private static final Logger log = LoggerFactory.getLogger(StaffRoleService.class);

    private final AccountRecovery recovery;
    private final SecurityChangePublisher securityChanges;
    private final PasskeyRepository passkeys;
    private final LastAdministratorGuard administrators;
    private final UserRepository users;
    private final RegisterUsersHandler registerUsers;
    private final UserEventPublisher events;
    private final SessionRepository sessions;
    private final RevocationRepository revocations;
    private final StaffInvitationRepository invitations;
    private final RoleChangeEntryRepository roleChangeEntryRepository;
    private final IdGenerator ids;
    private final Clock clock;

    StaffRoleService(
            AccountRecovery recovery,
            SecurityChangePublisher securityChanges,
            PasskeyRepository passkeys,
            LastAdministratorGuard administrators,
            UserRepository users,
            RegisterUsersHandler registerUsers,
            UserEventPublisher events,
            SessionRepository sessions,
            RevocationRepository revocations,
            StaffInvitationRepository invitations,
            RoleChangeEntryRepository roleChangeEntryRepository,
            IdGenerator ids,
            Clock clock) {
        this.recovery = recovery;
        this.securityChanges = securityChanges;
        this.passkeys = passkeys;
        this.administrators = administrators;
        this.users = users;
        this.registerUsers = registerUsers;
        this.events = events;
        this.sessions = sessions;
        this.revocations = revocations;
        this.invitations = invitations;
        this.roleChangeEntryRepository = roleChangeEntryRepository;
        this.ids = ids;
        this.clock = clock;
    }

    /// Invites a user by a link in an email. Users who have a role already get the other one at
    /// once.
    ///
    /// @param unknownPasswordHash the placeholder password hash for a new account, if the address
    ///   has none
    /// @throws ProblemException `FORBIDDEN` or `LAST_ADMINISTRATOR`
    User invite(CustomerId invitedBy, EmailAddress email, Role role, String unknownPasswordHash) {
        administrators.lock(invitedBy);
        var user =
                users.findLockedByEmailKey(email.key())
                        .orElseGet(() -> register(invitedBy, email, unknownPasswordHash));
        if (user.role() == Role.CUSTOMER) {
            securityChanges.reportAbout(
                    user, SecurityChange.STAFF_INVITED, invitedBy, List.of(role));
            sendInvitation(invitedBy, user, role);
        } else if (user.role() != role) {
            securityChanges.reportAbout(
                    user, SecurityChange.ROLE_CHANGED, invitedBy, List.of(role));
            change(user, role, invitedBy);
        }
        return user;
    }

    /// Creates an account with an unknown password. The user sets one through the password reset.
    private User register(CustomerId invitedBy, EmailAddress email, String passwordHash) {
        var name = email.value().substring(0, email.value().indexOf('@'));
        var language = users.findOneById(invitedBy.value()).orElseThrow().locale();
        return registerUsers.handle(
                new NewUser(email, name, passwordHash, language, Role.CUSTOMER, false)
                        .withLocaleAsDefault());
    }

    /// Replaces the user's earlier invitation.
    private void sendInvitation(CustomerId invitedBy, User user, Role role) {
        var token = RandomToken.next();
        var now = clock.instant();
        invitations.deleteByCustomerId(user.id().value());
        // Hibernate would otherwise insert the new row before it deletes the old one.
        invitations.flush();
        invitations.saveAndFlush(
                new StaffInvitation(
                        user.id(), role, token, invitedBy, now.plus(StaffInvited.LIFETIME)));
        events.publishRequest(
                new StaffInvited(
                        user.id(),
                        user.version(),
                        user.email(),
                        user.locale().code(),
                        events.seal(token),
                        now));
    }

    /// Gives an invited user the role. This takes both the link and the login, because a stranger
    /// may have created the account for an address that is not theirs.
    ///
    /// @throws ProblemException `INVALID_LINK`
    void accept(CustomerId id, Secret token) {
        administrators.lock();
        var user = users.findLockedById(id.value()).orElseThrow(StaffRoleService::invalidLink);
        AccountBlockedException.check(user);
        var invitation =
                invitations
                        .findOneById(id.value())
                        .filter(found -> found.canBeAcceptedWith(token, clock.instant()))
                        .orElseThrow(StaffRoleService::invalidLink);
        invitations.delete(invitation);
        if (user.role() != invitation.role()) {
            change(user, invitation.role(), invitation.invitedBy());
        }
    }

    /// Grants the role without an invitation. The history names the user as the author. Adding an
    /// administrator cannot remove the last one, so this needs no [LastAdministratorGuard#lock()].
    ///
    /// @param user the locked user
    public void makeAdministrator(User user) {
        invitations.deleteByCustomerId(user.id().value());
        if (user.role() != Role.ADMIN) {
            change(user, Role.ADMIN, user.id());
        }
    }

    private static ProblemException invalidLink() {
        return new ProblemException(
                UserProblem.INVALID_LINK,
                "It has expired or has been used, or is for another account");
    }

    /// Takes a user's role or invitation away, and ends the invitations that the user has sent. The
    /// account stays.
    ///
    /// @return whether the user was staff, or invited
    /// @throws ProblemException `FORBIDDEN` or `LAST_ADMINISTRATOR`
    boolean remove(CustomerId id, CustomerId removedBy) {
        administrators.lock(removedBy);
        var user = users.findLockedById(id.value()).orElse(null);
        if (user == null) {
            return false;
        }
        boolean wasStaff = user.role() != Role.CUSTOMER;
        if (wasStaff) {
            securityChanges.reportAbout(user, SecurityChange.ROLE_REMOVED, removedBy, List.of());
            change(user, Role.CUSTOMER, removedBy);
        }

        boolean wasInvited = invitations.deleteByCustomerId(id.value()) > 0;
        return wasStaff || wasInvited;
    }

    /// @param user the user, which must be locked, after [LastAdministratorGuard#lock()], and have
    ///   another role than `to`
    private void change(User user, Role to, CustomerId changedBy) {
        administrators.requireAnother(user);
        roleChangeEntryRepository.saveAndFlush(
                new RoleChangeEntry(ids.next(), user, to, changedBy, clock.instant()));
        log.atInfo()
                .addKeyValue("customerId", user.id())
                .addKeyValue("from", user.role())
                .addKeyValue("to", to)
                .addKeyValue("changedBy", changedBy)
                .log("role changed");
        if (user.role() != Role.CUSTOMER) {
            revocations.revoke(user.id(), user.version());
        }
        recovery.recover(user);
        user.changeRole(to);
        users.saveAndFlush(user);
        // Staff log in with their password.
        sessions.endAllFromProviders(user.id());
        if (!user.hasPassword()) {
            // These passkeys, and the logins with them, rest on a provider's login alone.
            passkeys.removeAll(user.id());
            sessions.endAllBut(null, user.id());
        }
    }
}
