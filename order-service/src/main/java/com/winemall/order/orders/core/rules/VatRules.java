package com.winemall.order.orders.core.rules;

import static java.util.Objects.requireNonNullElse;

import com.winemall.order.orders.core.billing.DestinationChange;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.pricing.VatRate;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Applies the VAT of an order's destination (ADR 104) on the day of its payment. Prices include
/// VAT, so the order total does not change.
record VatRules(Order order, OrderBatch batch) {

    /// Gives the order the rate of a payment that is booked now. Call it only until its payment is
    /// booked, because bookings are replayed from the order's rate. The settings have no rate for a
    /// destination whose zone was removed, so such an order keeps the rate that it had from that
    /// zone.
    void applyCurrentRate() {
        var former = order.conditions().vat();
        var destination = order.fulfilment();
        boolean isZoneGone =
                former.hasZone()
                        && (destination == null
                                || !batch.settings.fulfilment().reaches(destination));
        var current = batch.settings.vatRateAt(destination, dayOfPayment(batch.now));
        var rate = isZoneGone ? retainedRate(destination, current) : current;
        if (!rate.equals(former)) {
            order.dispatch().setVat(rate);
        }
    }

    /// Records the change of destination for the bookings, and returns the rate that applies there.
    /// Call it while the order still has its former destination.
    VatRate rebookTo(Fulfilment requested) {
        var former = order.conditions().vat();
        var rate = rateAt(requested);

        var country = requested.address() == null ? null : requested.address().country();
        if (!isBookedAlike(rate, former) || !Objects.equals(country, order.handover().country())) {
            recordDestinationChange(former, rate, country);
        }
        return rate;
    }

    /// Returns whether the order would have another VAT at this place.
    boolean changesAt(Fulfilment requested) {
        return !isBookedAlike(rateAt(requested), order.conditions().vat());
    }

    private static boolean isBookedAlike(VatRate one, VatRate other) {
        return one.taxesLike(other) && one.hasZone() == other.hasZone();
    }

    /// As with the cost of delivery, an order keeps the rate that it has while its zone stays. All
    /// places with the shop's own rate count as one zone. A paid order gets the rate that its new
    /// zone had on the day of the payment.
    private VatRate rateAt(Fulfilment requested) {
        var agreed = order.conditions().vat();
        var payment = bookedPayment();
        var paidAt = payment == null ? null : payment.capturedAt();
        var destinationRate =
                batch.settings.vatRateAt(
                        requested, dayOfPayment(requireNonNullElse(paidAt, batch.now)));
        boolean isSameDestination =
                Objects.equals(destinationRate.zone(), agreed.zone())
                        || hasSameDestination(requested);
        return isSameDestination ? retainedRate(requested, destinationRate) : destinationRate;
    }

    /// VAT is due when a payment on account is received, at the rate of that day (Directive
    /// 2006/112/EC, articles 65 and 93). For a transfer that is the bank's date, as on its invoice.
    private LocalDate dayOfPayment(Instant bookedAt) {
        var ledger = order.offlinePayment();
        if (ledger != null) {
            var payment = batch.payments.find(order);
            if (payment != null && payment.isOffline()) {
                return ledger.paidOn(bookedAt, batch.settings.law().zone());
            }
        }
        return batch.settings.dayOf(bookedAt);
    }

    /// Returns the rate of an order that keeps its own, unless it is an export whose address is now
    /// inside the VAT area. The merchant can change the shop's country, and an address in a removed
    /// zone can get another postal code.
    private VatRate retainedRate(@Nullable Fulfilment destination, VatRate correct) {
        var agreed = order.conditions().vat();
        var address = destination == null ? null : destination.address();
        boolean isFalseExport =
                agreed.isExport()
                        && address != null
                        && batch.settings
                                .vatArea()
                                .contains(address.country(), address.postalCode());
        return isFalseExport ? correct : agreed;
    }

    /// Correcting a street or a note changes no rate, whatever has become of the zone since.
    private boolean hasSameDestination(Fulfilment requested) {
        var from = order.fulfilment() == null ? null : order.fulfilment().address();
        var to = requested.address();
        return from != null
                && to != null
                && from.country().equals(to.country())
                && (from.postalCode().equals(to.postalCode())
                        || !batch.settings.fulfilment().reaches(requested));
    }

    /// A payment is booked when its money is taken, which can be while the order is still PAYING.
    private @Nullable Payment bookedPayment() {
        boolean mayBeBooked = order.status() == OrderStatus.PAYING || order.status().isPaid();
        var payment = mayBeBooked ? batch.payments.find(order) : null;
        return payment == null || payment.capturedAt() == null ? null : payment;
    }

    private void recordDestinationChange(VatRate former, VatRate rate, @Nullable String country) {
        var payment = bookedPayment();
        if (payment == null) {
            return;
        }
        var formerCountry = order.handover().country();
        var shopCountry = batch.settings.law().country();
        var to = requireNonNullElse(country, shopCountry);
        // Abroad, the same rate is another country's VAT if it comes from a zone.
        boolean isTaxedAlike =
                to.equals(requireNonNullElse(formerCountry, shopCountry))
                        && (to.equals(shopCountry)
                                ? rate.taxesLike(former)
                                : isBookedAlike(rate, former));
        batch.destinationChanges.add(
                new DestinationChange(
                        order.id(),
                        Objects.requireNonNull(payment.capturedAt()),
                        batch.now,
                        formerCountry,
                        former,
                        !isTaxedAlike && !payment.isFree()));
    }
}
