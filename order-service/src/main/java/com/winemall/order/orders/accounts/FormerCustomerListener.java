package com.winemall.order.orders.accounts;

import com.winemall.contracts.CustomerId;
import java.util.Collection;

/// Lets other modules erase personal data, in the transaction that records deleted accounts.
public interface FormerCustomerListener {

    /// Must be idempotent, because a deletion can be delivered again.
    void customersDeleted(Collection<CustomerId> customers);
}
