package com.winemall.order.orders;

import com.winemall.contracts.CustomerId;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;

/// The limits of unpaid bottles that the merchant has raised for single customers.
public interface RaisedLimits {

    /// Returns empty if the shop's limit applies to the customer.
    Optional<RaisedLimit> of(CustomerId customer);

    void set(CustomerId customer, RaisedLimit limit);

    void remove(Collection<CustomerId> customers);

    /// @param bottlesMax in all unpaid orders of the customer; the shop's limit applies if it is
    ///   higher
    /// @param setBy the name of the administrator
    record RaisedLimit(int bottlesMax, String setBy, Instant setAt) {}
}
