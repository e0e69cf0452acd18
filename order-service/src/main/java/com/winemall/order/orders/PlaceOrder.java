package com.winemall.order.orders;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.ProductId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.shop.Holiday;
import com.winemall.starter.web.idempotency.StoredResponse;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// @param response the response to store for retries, if the request has an idempotency key
/// @param network the client's network if the customer is unconfirmed, and so shares its limits
/// @param mailboxHash the keyed hash of the mailbox if the customer is unconfirmed
/// @param available the units for sale of the order's products; empty unless they were looked up
@RecordBuilder
public record PlaceOrder(
        Order order,
        @Nullable StoredResponse response,
        @Nullable String network,
        @Nullable String mailboxHash,
        Map<ProductId, Integer> available)
        implements PlaceOrderBuilder.With {

    /// An order that the shop places for a customer, out of a sale's scarce stock.
    public static PlaceOrder granted(Order order) {
        return new PlaceOrder(order, null, null, null, Map.of());
    }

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

        /// The customer has to order less of the scarce products, or pay or cancel other orders.
        ///
        /// @param bottles the bottles in the other unpaid orders
        /// @param scarce the products of this order that count towards the limit
        record TooManyUnpaid(Bottles bottles, Bottles limit, Set<ProductId> scarce)
                implements Rejection {}

        /// Too many orders of the customer have ended unpaid.
        record Paused(Instant until) implements Rejection {}

        /// The unconfirmed customers of the client's network have reached a limit that they share.
        record NetworkLimitReached() implements Rejection {}

        record OnHoliday(Holiday holiday) implements Rejection {}

        /// The first request with this key is in progress.
        record InProgress() implements Rejection {}
    }
}
