package com.winemall.starter.database.jpa;

import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.PostLoad;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Transient;
import org.springframework.data.domain.Persistable;

/// An entity that has its id before it is stored. Spring Data would take such an entity for an
/// existing row, and select that row before each insert.
///
/// @param <I> the type of the id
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
