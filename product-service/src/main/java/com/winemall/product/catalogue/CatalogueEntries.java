package com.winemall.product.catalogue;

import jakarta.persistence.LockModeType;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.repository.Repository;

/// The entries of the catalogue. Change them through [Products], which also keeps their search
/// texts and former prices up to date.
public interface CatalogueEntries extends Repository<CatalogueEntry, UUID> {

    /// Locks the row until the transaction ends. Orders do not wait for this lock.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Optional<CatalogueEntry> findLockedById(UUID id);

    CatalogueEntry saveAndFlush(CatalogueEntry entry);
}
