package com.winemall.user.staff;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.database.jpa.EntityWithAssignedId;
import com.winemall.starter.secret.Secret;
import com.winemall.starter.secret.Sha256;
import com.winemall.tokens.Role;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.UUID;

/// The invitation of a user to a role. A user has at most one.
@Entity
public final class StaffInvitation extends EntityWithAssignedId<UUID> {

    @Id private UUID customerId;

    @Enumerated(EnumType.STRING)
    private Role role;

    /// The token itself is only in the email.
    private byte[] tokenHash;

    private UUID invitedBy;
    private Instant expiresAt;

    @SuppressWarnings("NullAway.Init") // Hibernate sets the fields.
    private StaffInvitation() {}

    StaffInvitation(CustomerId user, Role role, Secret token, CustomerId by, Instant expiresAt) {
        this.customerId = user.value();
        this.role = role;
        this.tokenHash = Sha256.of(token.value());
        this.invitedBy = by.value();
        this.expiresAt = expiresAt;
    }

    @Override
    public UUID getId() {
        return customerId;
    }

    Role role() {
        return role;
    }

    CustomerId invitedBy() {
        return new CustomerId(invitedBy);
    }

    boolean canBeAcceptedWith(Secret token, Instant now) {
        return MessageDigest.isEqual(tokenHash, Sha256.of(token.value())) && expiresAt.isAfter(now);
    }
}
