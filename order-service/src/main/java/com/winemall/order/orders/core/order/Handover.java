package com.winemall.order.orders.core.order;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.Pickup;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.fulfilment.StoreId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How an order reaches its customer: its box, packing, and shipment or pick-up. [Dispatch] changes
/// it.
///
/// @param fulfilment null if the customer has not chosen. Staff may then hand the order over or
///   ship it
/// @param erasedCountry the country of an address that was erased, which the bookings still need
/// @param addressChangedAt null if the order still has the address with which it was paid
/// @param boxId the order with which the box began; null unless orders travel together. See
///   `BoxRules`
/// @param sentToCellarAt from then on, a parcel may be made up and leave before the shop records it
/// @param packedAt from then on, the address is final
/// @param contentsChangedAt when units were last taken out of the paid order; null again once staff
///   have compared the box with the order
/// @param shippedAt when the first parcel of the shipment was recorded
/// @param withdrawnNumbers the tracking numbers that were withdrawn, or replaced by a correction
/// @param pickup null until the order has been made ready in a store
/// @param receivedAt when the order was delivered or collected
@RecordBuilder
public record Handover(
        @Nullable Fulfilment fulfilment,
        @Nullable String erasedCountry,
        @Nullable Instant addressChangedAt,
        @Nullable OrderId boxId,
        @Nullable Instant sentToCellarAt,
        @Nullable Instant packedAt,
        @Nullable Instant contentsChangedAt,
        @Nullable Shipment shipment,
        @Nullable Instant shippedAt,
        List<String> withdrawnNumbers,
        @Nullable Pickup pickup,
        @Nullable Instant receivedAt)
        implements HandoverBuilder.With {

    static final Handover NONE = HandoverBuilder.builder().withdrawnNumbers(List.of()).build();

    public Handover {
        withdrawnNumbers = List.copyOf(withdrawnNumbers);
    }

    /// Returns since when the customer can only withdraw from the order, or null if they can still
    /// cancel it and change its address.
    public @Nullable Instant inCellarSince() {
        return sentToCellarAt == null ? packedAt : sentToCellarAt;
    }

    /// Returns the country of the order's address, even an erased one, or null if it has none.
    public @Nullable String country() {
        var address = fulfilment == null ? null : fulfilment.address();
        return address == null ? erasedCountry : address.country();
    }

    public boolean hasSameCountryAs(Fulfilment other) {
        var address = fulfilment == null ? null : fulfilment.address();
        return address != null
                && other.address() != null
                && address.country().equals(other.address().country());
    }

    /// Returns the store in which the order was made ready, or else the one that its customer has
    /// chosen.
    public @Nullable StoreId storeId() {
        if (pickup != null) {
            return pickup.storeId();
        }
        return fulfilment == null ? null : fulfilment.storeId();
    }

    /// Replaces the shipment, and remembers the tracking numbers that it loses.
    Handover shippedAs(@Nullable Shipment next) {
        var withdrawn =
                Stream.concat(withdrawnNumbers.stream(), numbersOf(shipment).stream())
                        .filter(it -> !numbersOf(next).contains(it))
                        .distinct()
                        .toList();
        return withShipment(next).withWithdrawnNumbers(withdrawn);
    }

    private static List<String> numbersOf(@Nullable Shipment shipment) {
        return shipment == null ? List.of() : shipment.trackingNumbers();
    }
}
