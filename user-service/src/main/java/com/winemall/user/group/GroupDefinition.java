package com.winemall.user.group;

import com.winemall.starter.database.jpa.EntityWithAssignedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

/// A group of customers. Its members are not stored here: each user's row lists its groups.
@Entity
@Table(name = "customer_group")
public final class GroupDefinition extends EntityWithAssignedId<UUID> {

    @Id private UUID id;
    private String name;

    @SuppressWarnings("NullAway.Init") // Hibernate sets the fields.
    private GroupDefinition() {}

    GroupDefinition(UUID id, String name) {
        this.id = id;
        this.name = name;
    }

    @Override
    public UUID getId() {
        return id;
    }

    String name() {
        return name;
    }

    void rename(String newName) {
        name = newName;
    }
}
