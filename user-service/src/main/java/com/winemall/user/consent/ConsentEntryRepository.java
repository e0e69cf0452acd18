package com.winemall.user.consent;

import java.util.List;
import java.util.UUID;
import org.springframework.data.repository.Repository;

/// The history of consents, to which entries are only added.

public interface ConsentEntryRepository extends Repository<ConsentEntry, UUID> {

    List<ConsentEntry> findByCustomerIdOrderByNumberDesc(UUID customerId);

    <S extends ConsentEntry> List<S> saveAllAndFlush(Iterable<S> entries);
}
