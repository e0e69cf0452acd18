package com.winemall.order.sales.core.ballot;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.core.sale.Sale;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// The chance of one entry for one wine.
///
/// @param score the lowest comes first
/// @param units the units requested
/// @param place the 1-based draw position
/// @param won the units in the published result
/// @param granted the units of its order. They differ from `won` if the shop has lost bottles, or
///   if the lot was the next one when units came back
/// @param passed whether the lot can get nothing more, because its customer has won enough wines or
///   has deleted the account
@RecordBuilder
public record BallotLot(
        SaleId itemId,
        String score,
        CustomerId customerId,
        int units,
        boolean acceptsFewer,
        int place,
        int won,
        int granted,
        boolean passed,
        @Nullable OrderId orderId)
        implements BallotLotBuilder.With {

    /// Returns how many of the free units the customer takes.
    public int takesOf(int free) {
        return acceptsFewer || units <= free ? Math.clamp(free, 0, units) : 0;
    }

    /// Returns the units of the win that the lot did not get, because bottles broke or were sold at
    /// the POS after the list had closed.
    public int lost(Sale item) {
        return item.cancellation() == null ? Math.max(0, won - granted) : 0;
    }

    public BallotLot winning(int prize) {
        return granting(prize).withWon(prize);
    }

    public BallotLot granting(int quantity) {
        return with().granted(quantity).passed(false).orderId(null).build();
    }

    public BallotLot passedOver() {
        return granting(0).withPassed(true);
    }

    public BallotLot ordered(OrderId order) {
        return granting(granted).withOrderId(order);
    }
}
