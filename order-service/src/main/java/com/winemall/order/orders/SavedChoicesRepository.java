package com.winemall.order.orders;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Derives saved choices from the orders. The shop keeps no separate address book, which it would
/// also have to export and delete.
public interface SavedChoicesRepository {

    /// Returns an entry for each customer, with one query for all.
    Map<CustomerId, SavedChoices> ofAll(Set<CustomerId> customers);

    default SavedChoices of(CustomerId customer) {
        return Objects.requireNonNull(ofAll(Set.of(customer)).get(customer));
    }

    /// Stops offering the address of this order. The orders themselves keep it.
    ///
    /// @return false if the customer has no such order with an address
    boolean hideAddress(CustomerId customer, OrderId order);
}
