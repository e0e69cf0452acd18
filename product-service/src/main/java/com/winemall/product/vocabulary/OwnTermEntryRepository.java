package com.winemall.product.vocabulary;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.repository.Repository;

/// The rows behind [OwnTermRepository].
public interface OwnTermEntryRepository extends Repository<OwnTermEntry, UUID> {

    List<OwnTermEntry> findAll();

    Optional<OwnTermEntry> findOneById(UUID id);

    OwnTermEntry saveAndFlush(OwnTermEntry entry);

    void delete(OwnTermEntry entry);
}
