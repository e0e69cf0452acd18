package com.winemall.order.orders.core.rules;

import static java.util.Objects.requireNonNullElse;

import com.winemall.order.orders.core.billing.DestinationChange;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.pricing.VatRate;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Applies destination-based VAT (ADR 104). Prices include VAT, so the order total does not change.
record VatRules(Order order, OrderBatch batch) {

    /// Records the change of destination for the bookings, and returns the rate that applies there.
    /// Call it while the order still has its former destination.
    VatRate rebookTo(Fulfilment wanted) {
        var former = order.conditions().vat();
        var rate = rateAt(wanted);

        var country = wanted.address() == null ? null : wanted.address().country();
        if (!isBookedAlike(rate, former) || !Objects.equals(country, order.handover().country())) {
            keepForBookings(former, rate, country);
        }
        return rate;
    }

    /// Returns whether the order would have another VAT at this place.
    boolean changesAt(Fulfilment wanted) {
        return !isBookedAlike(rateAt(wanted), order.conditions().vat());
    }

    private static boolean isBookedAlike(VatRate one, VatRate other) {
        return one.taxesLike(other) && one.comesFromZone() == other.comesFromZone();
    }

    /// As with the cost of delivery, an order keeps the rate that it has while its zone stays. All
    /// places with the shop's own rate count as one zone.
    private VatRate rateAt(Fulfilment wanted) {
        var agreed = order.conditions().vat();
        var today = batch.settings.vatRateAt(wanted);
        return Objects.equals(today.zone(), agreed.zone()) || staysInPlace(wanted) ? agreed : today;
    }

    /// Correcting a street or a note changes no rate, whatever has become of the zone since.
    private boolean staysInPlace(Fulfilment wanted) {
        var from = order.fulfilment() == null ? null : order.fulfilment().address();
        var to = wanted.address();
        return from != null
                && to != null
                && from.country().equals(to.country())
                && (from.postalCode().equals(to.postalCode())
                        || !batch.settings.fulfilment().reaches(wanted));
    }

    /// A payment is booked when its money is taken, which can be while the order is still PAYING.
    private void keepForBookings(VatRate former, VatRate rate, @Nullable String country) {
        boolean mayBeBooked = order.status() == OrderStatus.PAYING || order.status().isPaid();
        var payment = mayBeBooked ? batch.payments.find(order) : null;
        if (payment == null || payment.capturedAt() == null) {
            return;
        }
        var formerCountry = order.handover().country();
        var home = batch.settings.law().country();
        var to = requireNonNullElse(country, home);
        // Abroad, the same rate is another country's VAT if it comes from a zone.
        boolean isTaxedAlike =
                to.equals(requireNonNullElse(formerCountry, home))
                        && (to.equals(home) ? rate.taxesLike(former) : isBookedAlike(rate, former));
        batch.destinationChanges.add(
                new DestinationChange(
                        order.id(),
                        payment.capturedAt(),
                        batch.now,
                        formerCountry,
                        former,
                        !isTaxedAlike && !payment.isFree()));
    }
}
