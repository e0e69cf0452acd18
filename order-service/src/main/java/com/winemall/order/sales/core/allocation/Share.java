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
/// @param requestedBeyond the quantity that the share had when the customer made the request
/// @param requestedInShare the units of the request that a larger share has fulfilled since
/// @param declined whether the customer has declined the part of the share that is not taken yet
/// @param removed whether the customer is not on the list, and only keeps what was ordered
/// @param isFormerCustomer whether the customer has deleted the account
@RecordBuilder
public record Share(
        CustomerId customerId,
        int position,
        int quantity,
        int requested,
        int requestedBeyond,
        int requestedInShare,
        boolean declined,
        boolean removed,
        boolean isFormerCustomer)
        implements ShareBuilder.With {

    public static Share of(CustomerId customer, int position, int quantity) {
        return new Share(customer, position, quantity, 0, 0, 0, false, false, false);
    }

    /// Returns this share with its position and quantity in a new list. If the quantity changes, an
    /// earlier decline no longer counts, so the customer can decide again.
    public Share listed(int at, int units) {
        return resized(units)
                .with()
                .position(at)
                .declined(declined && units == quantity)
                .removed(false)
                .build();
    }

    /// @param taken the units in the customer's orders
    public Share unlisted(int at, int taken) {
        return with().position(at)
                .quantity(taken)
                .requested(0)
                .requestedInShare(0)
                .declined(false)
                .removed(true)
                .build();
    }

    public Share ofFormerCustomer() {
        return withIsFormerCustomer(true);
    }

    public Share without(int units) {
        return resized(quantity - units);
    }

    /// Replaces the request.
    public Share requesting(int units) {
        return with().requested(units).requestedBeyond(quantity).requestedInShare(0).build();
    }

    /// Only the units above the share that the customer had when asking fulfil the request. A
    /// change that staff undo therefore leaves the request as it was.
    private Share resized(int units) {
        int asked = requested + requestedInShare;
        int fulfilled = Math.clamp(units - requestedBeyond, 0, asked);
        return with().quantity(units)
                .requested(asked - fulfilled)
                .requestedInShare(fulfilled)
                .build();
    }
}
