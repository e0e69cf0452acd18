package com.winemall.order.sales.core.allocation;

import com.winemall.contracts.CustomerId;
import io.soabase.recordbuilder.core.RecordBuilder;

/// A row of an allocation's list.
///
/// @param position the position in the merchant's list, which sets the priority of allocation
///   requests
/// @param quantity the units reserved for the customer until the end; 0 if the customer can only
///   make a request
/// @param requested the units that the customer requests beyond the share, without those that staff
///   have given since
/// @param declined whether the customer has declined the part of the share that is not taken yet
/// @param removed whether the customer is not on the list, and only keeps what was ordered
/// @param isFormerCustomer whether the customer has deleted the account
@RecordBuilder
public record Share(
        CustomerId customerId,
        int position,
        int quantity,
        int requested,
        boolean declined,
        boolean removed,
        boolean isFormerCustomer)
        implements ShareBuilder.With {

    public static Share of(CustomerId customer, int position, int quantity) {
        return new Share(customer, position, quantity, 0, false, false, false);
    }

    /// Returns this share with its position and quantity in a new list. If the quantity changes, an
    /// earlier decline no longer counts, so the customer can decide again.
    public Share listed(int at, int units) {
        return with().position(at)
                .quantity(units)
                .declined(declined && units == quantity)
                .removed(false)
                .build();
    }

    /// @param taken the units in the customer's orders
    public Share unlisted(int at, int taken) {
        return with().position(at)
                .quantity(taken)
                .requested(0)
                .declined(false)
                .removed(true)
                .build();
    }

    public Share ofFormerCustomer() {
        return withIsFormerCustomer(true);
    }

    public Share without(int units) {
        return withQuantity(quantity - units);
    }
}
