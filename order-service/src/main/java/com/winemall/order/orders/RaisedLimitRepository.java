package com.winemall.order.orders;

import com.winemall.contracts.CustomerId;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;

/// The limits of unpaid bottles that the merchant has raised for single customers.
public interface RaisedLimitRepository {

    /// Returns empty if the shop's limit applies to the customer.
    Optional<RaisedLimit> of(CustomerId customer);

    void set(CustomerId customer, RaisedLimit limit);

    void remove(Collection<CustomerId> customers);

    /// A customer-specific limit on unpaid bottles.
    ///
    /// @param bottlesMax the maximum number of bottles across the customer's unpaid orders; the
    ///   shop's limit applies if it is higher
    /// @param setBy the name of the administrator who set the limit
    /// @param setAt when the limit was set
    record RaisedLimit(int bottlesMax, String setBy, Instant setAt) {}
}
