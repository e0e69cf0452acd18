package com.winemall.user.consent;

import com.winemall.starter.database.jpa.EntityWithAssignedId;
import com.winemall.user.domain.MarketingChoice;
import com.winemall.user.domain.User;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;

/// One decision in the history of a user's consent.
@Entity
@Table(name = "marketing_decision")
public final class ConsentEntry extends EntityWithAssignedId<UUID> {

    @Id private UUID id;

    @SuppressWarnings("UnusedVariable") // Only queries read it.
    private UUID customerId;

    /// The database numbers the decisions, because the clocks of instances may differ.
    @Column(insertable = false, updatable = false)
    @SuppressWarnings("UnusedVariable") // Only queries read it.
    private long number;

    private boolean agreed;
    private Instant decidedAt;

    @Enumerated(EnumType.STRING)
    private MarketingChoice.Source source;

    @SuppressWarnings("NullAway.Init") // Hibernate sets the fields.
    private ConsentEntry() {}

    /// @param user the user who made the decision
    ConsentEntry(UUID id, User user) {
        var choice = Objects.requireNonNull(user.marketing());
        this.id = id;
        this.customerId = user.getId();
        this.agreed = choice.agreed();
        this.decidedAt = choice.decidedAt();
        this.source = choice.source();
    }

    @Override
    public UUID getId() {
        return id;
    }

    MarketingChoice choice() {
        return new MarketingChoice(agreed, decidedAt, source);
    }
}
