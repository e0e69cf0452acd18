package com.winemall.product.catalogue;

import jakarta.persistence.LockModeType;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.repository.Repository;

/// The entries of the catalogue. Change them through [ProductWriter], which also keeps their search
/// texts and former prices up to date.
public interface CatalogueEntryRepository extends Repository<CatalogueEntry, UUID> {

    /// Locks the rows until the transaction ends. Orders do not wait for this lock.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    List<CatalogueEntry> findLockedByIdInOrderById(Collection<UUID> ids);

    <S extends CatalogueEntry> List<S> saveAllAndFlush(Iterable<S> entries);
}
