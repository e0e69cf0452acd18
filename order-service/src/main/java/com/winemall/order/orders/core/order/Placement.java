package com.winemall.order.orders.core.order;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order.Cancellation;
import com.winemall.order.orders.core.pricing.LineItem;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// How an order was placed. Only the customer can change, when a guest's order is claimed.
///
/// @param waitUntil the backorder's expiry time
/// @param replaces the order whose bottles this one replaces at no charge
/// @param reinstates the lapsed order whose late money this one got. See `ReinstatementRules`
/// @param claimedAt when an account claimed the order from a guest, or the guest took it back
/// @param claimedFrom the guest who can take the order back; null once the claim is final. See
///   `GuestRules`
/// @param claimedFulfilment where that guest wanted the order to go
/// @param requestedBoxId the box that the order joins once it is priced. See `BoxRules`
@RecordBuilder
public record Placement(
        OrderId id,
        CustomerId customerId,
        Terms terms,
        Instant at,
        Instant waitUntil,
        @Nullable OrderId replaces,
        @Nullable OrderId reinstates,
        @Nullable Instant claimedAt,
        @Nullable CustomerId claimedFrom,
        @Nullable Fulfilment claimedFulfilment,
        @Nullable OrderId requestedBoxId)
        implements PlacementBuilder.With {

    public static Placement of(
            OrderId id, CustomerId customer, Terms terms, OrderTimes times, Instant now) {
        return PlacementBuilder.builder()
                .id(id)
                .customerId(customer)
                .terms(terms)
                .at(now)
                .waitUntil(now.plus(times.waitMax()))
                .build();
    }

    /// Returns the offer item whose allotment a line draws from, or null for general stock.
    public @Nullable SaleId itemOf(LineItem line) {
        return line.itemId() == null ? terms.saleId() : line.itemId();
    }

    /// Creates the cancellation that this caller requests: as the customer if the order is the
    /// caller's own, and otherwise as staff.
    ///
    /// @param note the reason in the caller's words
    /// @param message the message for the customer; ignored if the caller is the customer
    public Cancellation cancellationBy(
            CustomerId caller, @Nullable String note, @Nullable String message) {
        return customerId.equals(caller)
                ? new Cancellation(CancelReason.CUSTOMER_REQUEST, note)
                : new Cancellation(CancelReason.OPERATOR, note, message);
    }

    /// Where an order comes from, and how it gets its stock.
    ///
    /// @param saleId the sale from whose allotment the order draws; absent if it draws from the
    ///   stock
    /// @param unattendedPaymentWindow the time to pay if the customer may be away; absent for the
    ///   shop's default
    /// @param minimumBottles the sale's minimum bottles per order; 0 for no minimum
    public record Terms(
            OrderOrigin origin,
            WhenOutOfStock whenOutOfStock,
            @Nullable SaleId saleId,
            @Nullable Duration unattendedPaymentWindow,
            int minimumBottles) {

        /// Returns the terms of an order that belongs to no limited sale.
        static Terms standard(OrderOrigin origin, WhenOutOfStock whenOutOfStock) {
            return new Terms(origin, whenOutOfStock, null, null, 0);
        }
    }
}
