package com.winemall.order.sales.core.sale;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import java.time.Instant;
import java.util.Optional;

/// Why a rule of a sale has changed nothing.
public sealed interface SaleRejection {

    record NotOpen(Instant startsAt) implements SaleRejection {}

    record Ended(Instant endsAt) implements SaleRejection {}

    /// @param detail a sentence that says what the status does not allow
    record WrongStatus(String detail) implements SaleRejection {}

    /// The customer is not on the list, or can only make a request.
    record NoShare() implements SaleRejection {}

    /// The customer has an unpaid order from the share, or has already taken the whole share.
    record AlreadyOrdered(OrderId orderId) implements SaleRejection {}

    record MoreThanTheShare(ProductId wine, int left) implements SaleRejection {}

    /// @param bottles the least that this customer has to order
    record FewerThanTheMinimum(int bottles) implements SaleRejection {}

    /// The units of an order that has just ended are being released.
    record UnitsNotReleased() implements SaleRejection {}

    record KeyReused() implements SaleRejection {}

    /// @param available the most that could be promised
    record TooFewUnits(int requested, int available) implements SaleRejection {}

    /// The sale cannot shrink that far.
    ///
    /// @param promised the units that customers have ordered or were offered
    record LessThanPromised(int promised) implements SaleRejection {}

    /// The change would be worse for the customers who have entered.
    ///
    /// @param term the plan field's name in the HTTP API
    /// @param detail a sentence that says what can no longer be done
    record AgainstEntrants(String term, String detail) implements SaleRejection {}

    /// @param row the 0-based row index in the new list
    record LessThanTaken(int row, int taken) implements SaleRejection {}

    record RequestGranted() implements SaleRejection {}

    /// @param granted the units that staff have granted to the customer manually
    record GrantedMeanwhile(int granted) implements SaleRejection {}

    /// The sale cannot be deleted, because a customer was waitlisted or had an order, even if that
    /// order has ended since.
    record HasCustomers() implements SaleRejection {}

    /// The sale cannot be deleted yet, because it may be admitting customers, or because its
    /// cancellation has yet to notify them.
    record StillOpen() implements SaleRejection {}

    /// An allocation is going to transfer its leftover units to this release.
    record IsTargetRelease() implements SaleRejection {}

    static Optional<SaleRejection> againstEntrants(String term, String detail) {
        return Optional.of(new AgainstEntrants(term, detail));
    }

    static Optional<SaleRejection> wrongStatus(String detail) {
        return Optional.of(new WrongStatus(detail));
    }
}
