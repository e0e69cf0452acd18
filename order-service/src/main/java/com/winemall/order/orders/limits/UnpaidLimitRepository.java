package com.winemall.order.orders.limits;

import java.util.Optional;
import java.util.UUID;
import org.springframework.data.repository.Repository;

/// Loads, stores and deletes [UnpaidLimit]s.
public interface UnpaidLimitRepository extends Repository<UnpaidLimit, UUID> {

    Optional<UnpaidLimit> findOneByCustomerId(UUID customerId);

    /// Replaces the limit that the customer has.
    UnpaidLimit save(UnpaidLimit limit);

    void deleteAllByIdInBatch(Iterable<UUID> customerIds);
}
