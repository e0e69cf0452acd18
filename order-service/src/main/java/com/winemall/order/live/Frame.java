package com.winemall.order.live;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.winemall.contracts.SaleId;
import com.winemall.order.fulfilment.checkout.OrderCheckout;
import com.winemall.order.orders.web.OrderView;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A message to a client: the current state of one thing.
///
/// @param id the order, coupon campaign or release ID
/// @param reason why an order ended
/// @param position the 1-based position in the backorder queue or waitlist
/// @param at the time of the change
/// @param saleId the sale of an order, so that the page of that sale need not ask for an entry
/// @param order the whole order after a change, so that the client need not fetch it
/// @param checkout the checkout of an order that awaits payment, for the same reason
public record Frame(
        Kind type,
        UUID id,
        String status,
        @Nullable String reason,
        @Nullable Long position,
        Instant at,
        @Nullable SaleId saleId,
        @Nullable OrderView order,
        @Nullable OrderCheckout checkout) {

    public Frame(
            Kind type,
            UUID id,
            String status,
            @Nullable String reason,
            @Nullable Long position,
            Instant at) {
        this(type, id, status, reason, position, at, null, null, null);
    }

    static Frame ofStatus(Kind type, UUID id, String status, Instant at) {
        return new Frame(type, id, status, null, null, at);
    }

    public enum Kind {
        @JsonProperty("order")
        ORDER,
        /// The position of a backorder, or one on the waitlist of a campaign or a release.
        @JsonProperty("position")
        POSITION,
        @JsonProperty("coupon")
        COUPON,

        /// The customer has entered a release, perhaps in another browser.
        @JsonProperty("entry")
        ENTRY
    }
}
