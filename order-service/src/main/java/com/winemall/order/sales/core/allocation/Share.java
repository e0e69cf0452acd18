package com.winemall.order.sales.core.allocation;

import com.winemall.contracts.CustomerId;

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
public record Share(
        CustomerId customerId,
        int position,
        int quantity,
        int requested,
        boolean declined,
        boolean removed,
        boolean isFormerCustomer) {

    public static Share of(CustomerId customer, int position, int quantity) {
        return new Share(customer, position, quantity, 0, false, false, false);
    }

    /// Returns this share with its position and quantity in a new list. If the quantity changes, an
    /// earlier decline no longer counts, so the customer can decide again.
    public Share listed(int at, int units) {
        return new Share(
                customerId,
                at,
                units,
                requested,
                declined && units == quantity,
                false,
                isFormerCustomer);
    }

    /// @param taken the units in the customer's orders
    public Share unlisted(int at, int taken) {
        return new Share(customerId, at, taken, 0, false, true, isFormerCustomer);
    }

    public Share ofFormerCustomer() {
        return new Share(customerId, position, quantity, requested, declined, removed, true);
    }

    public Share without(int units) {
        return new Share(
                customerId,
                position,
                quantity - units,
                requested,
                declined,
                removed,
                isFormerCustomer);
    }

    public Share requesting(int units) {
        return new Share(
                customerId, position, quantity, units, declined, removed, isFormerCustomer);
    }

    public Share declining(boolean declines) {
        return new Share(
                customerId, position, quantity, requested, declines, removed, isFormerCustomer);
    }
}
