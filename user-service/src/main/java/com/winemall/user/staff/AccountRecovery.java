package com.winemall.user.staff;

import com.winemall.contracts.CustomerId;
import com.winemall.tokens.Role;
import com.winemall.user.apikey.ApiKeyRepository;
import com.winemall.user.domain.AccountDeletionListener;
import com.winemall.user.domain.User;
import com.winemall.user.domain.UserRepository;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Closes the ways into the shop that an intruder may have opened with an administrator's account
/// (ADR 47). The shop cannot tell a recovery from a routine change, so each new password, reset of
/// two-factor authentication and loss of the role counts as one.
@Component
@Transactional(propagation = Propagation.MANDATORY)
public class AccountRecovery implements AccountDeletionListener {

    private final UserRepository users;
    private final ApiKeyRepository keys;
    private final StaffInvitationRepository invitations;

    AccountRecovery(
            UserRepository users, ApiKeyRepository keys, StaffInvitationRepository invitations) {
        this.users = users;
        this.keys = keys;
        this.invitations = invitations;
    }

    /// Ends the open invitations and the recent API keys of an administrator.
    ///
    /// @param user the locked user, before any change
    public void recover(User user) {
        if (user.role() == Role.ADMIN) {
            invitations.deleteByInvitedBy(user.id().value());
            keys.revokeRecentOf(user);
        }
    }

    @Override
    public void beforeDeletion(CustomerId user) {
        users.findOneById(user.value()).ifPresent(this::recover);
    }
}
