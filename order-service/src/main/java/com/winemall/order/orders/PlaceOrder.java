package com.winemall.order.orders;

import com.winemall.contracts.Bottles;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.shop.Holiday;
import com.winemall.starter.web.idempotency.StoredResponse;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// @param response the response to store for retries, if the request has an idempotency key
/// @param network the client's network if the customer is unconfirmed, and so shares its limits
/// @param mailboxHash the keyed hash of the mailbox if the customer is unconfirmed
public record PlaceOrder(
        Order order,
        @Nullable StoredResponse response,
        @Nullable String network,
        @Nullable String mailboxHash) {

    public sealed interface Outcome {

        /// The order is committed.
        record Placed(Order order) implements Outcome {}

        /// The request is a retry, and gets the stored response.
        record Replayed(StoredResponse response) implements Outcome {}

        /// Nothing was placed.
        sealed interface Rejection extends Outcome {}

        /// The customer may not backorder so many units of this product.
        ///
        /// @param backordered the units in the customer's other backorders
        record TooManyBackordered(int backordered, int max) implements Rejection {}

        /// The customer has to pay or cancel other orders first.
        ///
        /// @param bottles the bottles in unpaid orders
        record TooManyUnpaid(Bottles bottles, Bottles limit) implements Rejection {}

        /// Too many orders of the customer have ended unpaid.
        record Paused(Instant until) implements Rejection {}

        /// The unconfirmed customers of the client's network have reached a limit that they share.
        record NetworkLimitReached() implements Rejection {}

        record OnHoliday(Holiday holiday) implements Rejection {}

        /// The first request with this key is in progress.
        record InProgress() implements Rejection {}
    }
}
