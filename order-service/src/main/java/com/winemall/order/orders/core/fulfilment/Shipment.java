package com.winemall.order.orders.core.fulfilment;

import com.winemall.contracts.order.Parcel;
import java.util.List;

/// The parcels in which a carrier takes an order to its customer.
///
/// @param parcels the parcels; at least one
public record Shipment(String carrier, List<Parcel> parcels) {

    public Shipment {
        parcels = List.copyOf(parcels);
    }

    /// One parcel without a link.
    public Shipment(String carrier, String trackingNumber) {
        this(carrier, List.of(new Parcel(trackingNumber, null)));
    }

    /// Returns the tracking number of the first parcel.
    public String trackingNumber() {
        return parcels.getFirst().trackingNumber();
    }

    public List<String> trackingNumbers() {
        return parcels.stream().map(Parcel::trackingNumber).toList();
    }

    /// Returns whether this shipment has the same carrier as the other one, and all of its tracking
    /// numbers. The notification about the other shipment is then still accurate.
    public boolean includes(Shipment other) {
        return carrier.equals(other.carrier)
                && trackingNumbers().containsAll(other.trackingNumbers());
    }
}
