package com.winemall.product.vocabulary;

import com.winemall.contracts.LocalizedText;
import com.winemall.starter.database.jpa.EntityWithAssignedId;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/// The row of an [OwnTerm].
@Entity
@Table(name = "own_term")
public final class OwnTermEntry extends EntityWithAssignedId<UUID> {

    @Id private UUID id;

    @Enumerated(EnumType.STRING)
    private TermKind kind;

    @JdbcTypeCode(SqlTypes.JSON)
    private Map<String, String> names;

    private List<String> others;
    private @Nullable String under;

    @SuppressWarnings("NullAway.Init") // Hibernate sets the fields.
    private OwnTermEntry() {}

    OwnTermEntry(OwnTerm term) {
        this.id = term.id();
        this.kind = term.kind();
        changeTo(term);
    }

    @Override
    public UUID getId() {
        return id;
    }

    final void changeTo(OwnTerm term) {
        names = term.name().byCode();
        others = term.others();
        under = term.under();
    }

    OwnTerm term() {
        return new OwnTerm(id, kind, LocalizedText.ofCodes(names), List.copyOf(others), under);
    }
}
