package com.winemall.order.live;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import java.util.List;

/// Tells new connections which releases their customers have entered. The sales implement it,
/// because they depend on this module.
public interface EntrantLookup {

    /// Finds, with one query, the running releases in which these customers have an order, a place
    /// on a waitlist or a lot.
    List<Entrant> findAmong(List<CustomerId> customers);

    record Entrant(CustomerId customerId, SaleId saleId) {}
}
