package com.winemall.order.sales.core;

import com.winemall.contracts.CustomerId;

/// The shares of an allocation that one transaction has locked. Each rule sees what the rules
/// before it have done, and the effects of all are stored together.
public final class LockedShares {

    private final Sale sale;
    private final ListChanges list;

    /// @param holdings the shares and the orders of the customers whose shares are locked
    public LockedShares(Sale sale, Holdings holdings, SaleContext context) {
        this.sale = sale;
        this.list = new ListChanges(new SaleEffects(), context, () -> holdings);
    }

    public LockedShare of(CustomerId customer) {
        return new LockedShare(sale, customer, list);
    }

    public SaleEffects effects() {
        return list.effects();
    }
}
