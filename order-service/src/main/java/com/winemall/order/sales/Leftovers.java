package com.winemall.order.sales;

/// Has a claim on the units that an ended sale event did not sell, before they go on sale.
public interface Leftovers {

    /// Places orders for them, in the transaction that has locked the event. Called again and again
    /// while none of its orders is undecided.
    ///
    /// @return whether the event has to keep its allotment
    boolean handOut(SaleEvent event);
}
