package com.winemall.order.fulfilment.address;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.pricing.VatRate;
import com.winemall.order.orders.core.rules.FulfilmentRules;
import com.winemall.order.orders.core.rules.OrderSettings;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A destination's current delivery rate and VAT treatment, from which quotes are calculated.
public record DeliveryTerms(DeliveryRate rate, VatRate vat) {

    /// Returns empty if no delivery zone covers the destination.
    public static Optional<DeliveryTerms> at(
            OrderSettings shop, String country, String postalCode, Instant now) {
        return shop.fulfilment()
                .tariff()
                .rateAt(country, postalCode)
                .map(rate ->
                        new DeliveryTerms(
                                rate, shop.vatRateAt(country, postalCode, shop.dayOf(now))));
    }

    /// An order keeps the rate of its own zone.
    public DeliveryQuote quote(Order order) {
        var applied = order.conditions().rateInZoneOf(rate);
        long cost = FulfilmentRules.standaloneDeliveryCost(order, applied);
        return quoteOf(cost, applied, order.bill().wines() + cost);
    }

    DeliveryQuote quote(Bottles bottles, long subtotal) {
        return quoteOf(rate.costOf(bottles, subtotal), rate, null);
    }

    private DeliveryQuote quoteOf(long cost, DeliveryRate applied, @Nullable Long total) {
        return new DeliveryQuote(
                cost, applied.freeFrom(), vat.isExport() ? true : null, vat.percent(), total);
    }
}
