package com.winemall.user.staff;

import com.winemall.contracts.CustomerId;
import com.winemall.tokens.Role;
import com.winemall.user.apikey.ApiKeyRepository;
import com.winemall.user.member.AccountDeletionListener;
import com.winemall.user.member.Member;
import com.winemall.user.member.MemberRepository;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Closes the ways into the shop that an intruder may have opened with an administrator's account
/// (ADR 97). The shop cannot tell a recovery from a routine change, so each new password, reset of
/// the second factor and loss of the role counts as one.
@Component
@Transactional(propagation = Propagation.MANDATORY)
public class AccountRecovery implements AccountDeletionListener {

    private final MemberRepository members;
    private final ApiKeyRepository keys;
    private final StaffInvitationRepository invitations;

    AccountRecovery(
            MemberRepository members,
            ApiKeyRepository keys,
            StaffInvitationRepository invitations) {
        this.members = members;
        this.keys = keys;
        this.invitations = invitations;
    }

    /// Ends the open invitations and the recent API keys of an administrator.
    ///
    /// @param member the locked member, before any change
    public void recover(Member member) {
        if (member.role() == Role.ADMIN) {
            invitations.deleteByInvitedBy(member.id().value());
            keys.revokeRecentOf(member);
        }
    }

    @Override
    public void leaving(CustomerId member) {
        members.findOneById(member.value()).ifPresent(this::recover);
    }
}
