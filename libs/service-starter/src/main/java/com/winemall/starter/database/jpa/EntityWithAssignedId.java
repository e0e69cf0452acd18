package com.winemall.starter.database.jpa;

import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.PostLoad;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Transient;
import org.springframework.data.domain.Persistable;

/// A JPA entity with an application-assigned ID. Spring Data would otherwise treat it as an
/// existing row and run a `select` before each insert.
///
/// @param <I> the type of the ID
@MappedSuperclass
public abstract class EntityWithAssignedId<I> implements Persistable<I> {

    @Transient private boolean isNew = true;

    @Override
    public boolean isNew() {
        return isNew;
    }

    @PostLoad
    @PostPersist
    void markAsStored() {
        isNew = false;
    }
}
