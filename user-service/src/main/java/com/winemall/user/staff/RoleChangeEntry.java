package com.winemall.user.staff;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.database.jpa.EntityWithAssignedId;
import com.winemall.tokens.Role;
import com.winemall.user.domain.User;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;

/// Records which administrator has changed the role of a user. It is kept when either account is
/// deleted.
@Entity
@Table(name = "role_change")
@SuppressWarnings("UnusedVariable") // StaffRepository reads the columns with SQL.
public final class RoleChangeEntry extends EntityWithAssignedId<UUID> {

    @Id private UUID id;
    private UUID customerId;

    @Enumerated(EnumType.STRING)
    private Role oldRole;

    @Enumerated(EnumType.STRING)
    private Role newRole;

    private UUID changedBy;
    private Instant changedAt;

    @SuppressWarnings("NullAway.Init") // Hibernate sets the fields.
    private RoleChangeEntry() {}

    /// @param user the user, who still has the old role
    RoleChangeEntry(UUID id, User user, Role newRole, CustomerId changedBy, Instant now) {
        this.id = id;
        this.customerId = user.id().value();
        this.oldRole = user.role();
        this.newRole = newRole;
        this.changedBy = changedBy.value();
        this.changedAt = now;
    }

    @Override
    public UUID getId() {
        return id;
    }
}
