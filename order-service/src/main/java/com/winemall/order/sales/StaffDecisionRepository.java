package com.winemall.order.sales;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// Enforces separation of duties between the staff who manage a release and its entrants. A user is
/// one or the other, whichever came first. Staff cannot enter a ballot at all (ADR 92).
public interface StaffDecisionRepository {

    /// Records that a user is about to decide, unless the user is an entrant. A decision before the
    /// first entry is not recorded, because it treats all later entrants alike.
    ///
    /// An entrant of a release has a lot that is not drawn, a position on the waitlist, or an
    /// unpaid order. An entrant of a ballot has entered it before joining the staff.
    ///
    /// @param id the decision ID
    /// @return false if the user is an entrant
    boolean add(UUID id, SaleId offer, CustomerId user);

    /// Deletes a decision that was rejected.
    void remove(UUID id);

    boolean hasDecided(SaleId release, CustomerId user);

    /// Returns empty unless the order is of a sale, and its bottles can still go back to it.
    Optional<OpenOrder> openOrder(OrderId id);

    /// Returns the sales that have not closed and in which the customer is an entrant or has an
    /// [open order][#openOrder]. Deleting the account would be a decision about each of them.
    List<SaleId> runningSalesOf(CustomerId customer);

    record OpenOrder(SaleId offerId, CustomerId customerId) {}
}
