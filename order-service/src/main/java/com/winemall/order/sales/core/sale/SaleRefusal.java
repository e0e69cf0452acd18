package com.winemall.order.sales.core.sale;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import java.time.Instant;
import java.util.Optional;

/// Why a rule of a sale has changed nothing.
public sealed interface SaleRefusal {

    record NotOpen(Instant startsAt) implements SaleRefusal {}

    record Ended(Instant endsAt) implements SaleRefusal {}

    /// @param what a sentence that says what the status does not allow
    record WrongStatus(String what) implements SaleRefusal {}

    /// The customer is not on the list, or can only make a request.
    record NoShare() implements SaleRefusal {}

    /// The customer has an unpaid order from the share, or has already taken the whole share.
    record TakenBefore(OrderId orderId) implements SaleRefusal {}

    record MoreThanTheShare(ProductId wine, int left) implements SaleRefusal {}

    /// @param bottles the least that this customer has to order
    record FewerThanTheMinimum(int bottles) implements SaleRefusal {}

    /// The units of an order that has just ended are being released.
    record NotBackYet() implements SaleRefusal {}

    record KeyReused() implements SaleRefusal {}

    /// @param available the most that could be promised
    record TooFewUnits(int wanted, int available) implements SaleRefusal {}

    /// The sale cannot shrink that far.
    ///
    /// @param promised the units that customers have ordered or were offered
    record LessThanPromised(int promised) implements SaleRefusal {}

    /// The change would be worse for the customers who have entered.
    ///
    /// @param term the plan field's name in the HTTP API
    /// @param what a sentence that says what can no longer be done
    record AgainstEntrants(String term, String what) implements SaleRefusal {}

    /// @param row the 0-based row index in the new list
    record LessThanTaken(int row, int taken) implements SaleRefusal {}

    record RequestGranted() implements SaleRefusal {}

    /// The sale cannot be deleted, because a customer was waitlisted or had an order, even if that
    /// order has ended since.
    record HasCustomers() implements SaleRefusal {}

    /// The sale cannot be deleted yet, because it may be admitting customers, or because its
    /// cancellation has yet to notify them.
    record StillOpen() implements SaleRefusal {}

    /// An allocation is going to transfer its leftover units to this release.
    record IsTargetRelease() implements SaleRefusal {}

    static Optional<SaleRefusal> againstEntrants(String term, String what) {
        return Optional.of(new AgainstEntrants(term, what));
    }

    static Optional<SaleRefusal> wrongStatus(String what) {
        return Optional.of(new WrongStatus(what));
    }
}
