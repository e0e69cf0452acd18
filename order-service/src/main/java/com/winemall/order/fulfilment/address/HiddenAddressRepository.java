package com.winemall.order.fulfilment.address;

import java.util.List;
import java.util.UUID;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

/// Loads and adds the marks of [HiddenAddress]es.
public interface HiddenAddressRepository extends Repository<HiddenAddress, UUID> {

    List<HiddenAddress> findByCustomerId(UUID customerId);

    /// Ignores a mark that exists, so that both requests of a double click succeed.
    @Modifying
    @Query(
            "insert into HiddenAddress (orderId, customerId) values (:orderId, :customerId) on conflict do nothing")
    void add(UUID orderId, UUID customerId);
}
