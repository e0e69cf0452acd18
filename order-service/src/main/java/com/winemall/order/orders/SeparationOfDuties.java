package com.winemall.order.orders;

import com.winemall.contracts.CustomerId;

/// Only administrators may act as staff on their own orders. Other staff could otherwise record
/// money that they have not paid, refund themselves, or hand themselves bottles. An API key has no
/// orders of its own, and only an administrator can create one.
///
/// [OrderChangeService#change] applies this rule, so a new staff endpoint needs no code for it. The
/// caller is that of this thread's request; polling jobs and consumers have none, and are never
/// rejected. This is an interface because the root of `orders` must not know HTTP.
public interface SeparationOfDuties {

    /// Returns whether the caller is staff who must leave this customer's orders to a colleague.
    boolean barsCallerFrom(CustomerId customer);

    /// Throws the problem `OWN_ORDER` if this rule [bars the caller][#barsCallerFrom].
    void requireNotBarredFrom(CustomerId customer);
}
