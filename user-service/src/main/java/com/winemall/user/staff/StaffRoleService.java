package com.winemall.user.staff;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SecurityChange;
import com.winemall.contracts.user.LinkRequest.StaffInvited;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.web.ProblemException;
import com.winemall.tokens.Role;
import com.winemall.user.UserProblem;
import com.winemall.user.member.AccountBlockedException;
import com.winemall.user.member.EmailAddress;
import com.winemall.user.member.LastAdministratorGuard;
import com.winemall.user.member.Member;
import com.winemall.user.member.MemberEventPublisher;
import com.winemall.user.member.MemberRepository;
import com.winemall.user.member.NewMember;
import com.winemall.user.member.RegisterMembersHandler;
import com.winemall.user.member.SecurityChangePublisher;
import com.winemall.user.passkey.PasskeyRepository;
import com.winemall.user.secret.RandomToken;
import com.winemall.user.session.RevocationRepository;
import com.winemall.user.session.SessionRepository;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Invites members to a role, gives it to them, takes it away, and records by whom.
@Component
@Transactional
class StaffRoleService {

    private static final Logger log = LoggerFactory.getLogger(StaffRoleService.class);
    private static final Duration INVITED_FOR = Duration.ofDays(7);

    private final AccountRecovery recovery;
    private final SecurityChangePublisher securityChanges;
    private final PasskeyRepository passkeys;
    private final LastAdministratorGuard administrators;
    private final MemberRepository members;
    private final RegisterMembersHandler registerMembers;
    private final MemberEventPublisher events;
    private final SessionRepository sessions;
    private final RevocationRepository revocations;
    private final StaffInvitationRepository invitations;
    private final RoleChangeEntryRepository history;
    private final IdGenerator ids;
    private final Clock clock;

    StaffRoleService(
            AccountRecovery recovery,
            SecurityChangePublisher securityChanges,
            PasskeyRepository passkeys,
            LastAdministratorGuard administrators,
            MemberRepository members,
            RegisterMembersHandler registerMembers,
            MemberEventPublisher events,
            SessionRepository sessions,
            RevocationRepository revocations,
            StaffInvitationRepository invitations,
            RoleChangeEntryRepository history,
            IdGenerator ids,
            Clock clock) {
        this.recovery = recovery;
        this.securityChanges = securityChanges;
        this.passkeys = passkeys;
        this.administrators = administrators;
        this.members = members;
        this.registerMembers = registerMembers;
        this.events = events;
        this.sessions = sessions;
        this.revocations = revocations;
        this.invitations = invitations;
        this.history = history;
        this.ids = ids;
        this.clock = clock;
    }

    /// Invites a member by a link in a mail. Members who have a role already get the other one at
    /// once.
    ///
    /// @param unknownPasswordHash the placeholder password hash for a new account, if the address
    ///   has none
    /// @throws ProblemException `FORBIDDEN` or `LAST_ADMINISTRATOR`
    Member invite(CustomerId invitedBy, EmailAddress email, Role role, String unknownPasswordHash) {
        administrators.lock(invitedBy);
        var member =
                members.findLockedByEmailKey(email.key())
                        .orElseGet(() -> register(invitedBy, email, unknownPasswordHash));
        if (member.role() == Role.CUSTOMER) {
            securityChanges.reportAbout(
                    member, SecurityChange.STAFF_INVITED, invitedBy, List.of(role));
            sendInvitation(invitedBy, member, role);
        } else if (member.role() != role) {
            securityChanges.reportAbout(
                    member, SecurityChange.ROLE_CHANGED, invitedBy, List.of(role));
            change(member, role, invitedBy);
        }
        return member;
    }

    /// Creates an account with an unknown password. The member sets one through the password reset.
    private Member register(CustomerId invitedBy, EmailAddress email, String passwordHash) {
        var name = email.value().substring(0, email.value().indexOf('@'));
        var language = members.findOneById(invitedBy.value()).orElseThrow().locale();
        return registerMembers.handle(
                new NewMember(email, name, passwordHash, language, Role.CUSTOMER, false)
                        .withLocaleAsDefault());
    }

    /// Replaces the member's earlier invitation.
    private void sendInvitation(CustomerId invitedBy, Member member, Role role) {
        var token = RandomToken.next();
        var now = clock.instant();
        invitations.deleteByCustomerId(member.id().value());
        // Hibernate would otherwise insert the new row before it deletes the old one.
        invitations.flush();
        invitations.saveAndFlush(
                new StaffInvitation(member.id(), role, token, invitedBy, now.plus(INVITED_FOR)));
        events.publishRequest(
                new StaffInvited(
                        member.id(),
                        member.version(),
                        member.email(),
                        member.locale().code(),
                        events.seal(token),
                        now));
    }

    /// Gives an invited member the role. This takes both the link and the login, because a stranger
    /// may have created the account for an address that is not theirs.
    ///
    /// @throws ProblemException `INVALID_LINK`
    void accept(CustomerId id, Secret token) {
        administrators.lock();
        var member = members.findLockedById(id.value()).orElseThrow(StaffRoleService::invalidLink);
        AccountBlockedException.check(member);
        var invitation =
                invitations
                        .findOneById(id.value())
                        .filter(found -> found.canBeAcceptedWith(token, clock.instant()))
                        .orElseThrow(StaffRoleService::invalidLink);
        invitations.delete(invitation);
        if (member.role() != invitation.role()) {
            change(member, invitation.role(), invitation.invitedBy());
        }
    }

    private static ProblemException invalidLink() {
        return new ProblemException(
                UserProblem.INVALID_LINK,
                "It has expired or has been used, or is for another account");
    }

    /// Takes a member's role or invitation away, and ends the invitations that the member has sent.
    /// The account stays.
    ///
    /// @return whether the member was staff, or invited
    /// @throws ProblemException `FORBIDDEN` or `LAST_ADMINISTRATOR`
    boolean remove(CustomerId id, CustomerId removedBy) {
        administrators.lock(removedBy);
        var member = members.findLockedById(id.value()).orElse(null);
        if (member == null) {
            return false;
        }
        boolean wasStaff = member.role() != Role.CUSTOMER;
        if (wasStaff) {
            securityChanges.reportAbout(member, SecurityChange.ROLE_REMOVED, removedBy, List.of());
            change(member, Role.CUSTOMER, removedBy);
        }

        boolean wasInvited = invitations.deleteByCustomerId(id.value()) > 0;
        return wasStaff || wasInvited;
    }

    /// @param member the member, which must be locked, after [LastAdministratorGuard#lock()], and
    ///   have another role than `to`
    private void change(Member member, Role to, CustomerId changedBy) {
        administrators.requireAnother(member);
        history.saveAndFlush(
                new RoleChangeEntry(ids.next(), member, to, changedBy, clock.instant()));
        log.atInfo()
                .addKeyValue("customerId", member.id())
                .addKeyValue("from", member.role())
                .addKeyValue("to", to)
                .addKeyValue("changedBy", changedBy)
                .log("role changed");
        if (member.role() != Role.CUSTOMER) {
            revocations.revoke(member.id(), member.version());
        }
        recovery.recover(member);
        member.changeRole(to);
        members.saveAndFlush(member);
        // Staff log in with their password.
        sessions.endAllFromProviders(member.id());
        if (!member.hasPassword()) {
            // These passkeys, and the logins with them, rest on a provider's login alone.
            passkeys.removeAll(member.id());
            sessions.endAllBut(null, member.id());
        }
    }
}
