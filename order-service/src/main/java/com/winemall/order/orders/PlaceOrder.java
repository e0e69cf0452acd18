package com.winemall.order.orders;

import com.winemall.contracts.Bottles;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.shop.Holiday;
import com.winemall.starter.web.idempotency.StoredAnswer;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// @param answer the response to store for retries, if the request has an idempotency key
public record PlaceOrder(Order order, @Nullable StoredAnswer answer) {

    public sealed interface Outcome {

        /// The order is committed.
        record Placed(Order order) implements Outcome {}

        /// The request is a retry, and gets the stored response.
        record Repeated(StoredAnswer answer) implements Outcome {}

        /// Nothing was placed.
        sealed interface Refusal extends Outcome {}

        /// The customer may not backorder so many units of this product.
        ///
        /// @param backordered the units in the customer's other backorders
        record TooManyBackordered(int backordered, int max) implements Refusal {}

        /// The customer has to pay or cancel other orders first.
        ///
        /// @param bottles the bottles in unpaid orders
        record TooManyUnpaid(Bottles bottles, Bottles limit) implements Refusal {}

        /// Too many orders of the customer have ended unpaid.
        record Paused(Instant until) implements Refusal {}

        record Closed(Holiday holiday) implements Refusal {}

        /// The first request with this key is in progress.
        record InProgress() implements Refusal {}
    }
}
