package com.winemall.order.orders.core.rules;

import com.winemall.contracts.DeliveryRate;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.order.orders.core.payments.PaymentSettings;
import com.winemall.order.orders.core.pricing.Conditions;
import com.winemall.order.orders.core.pricing.VatRate;
import com.winemall.order.orders.core.provider.PaymentMode;
import com.winemall.settings.ConsumerLaw;
import com.winemall.settings.TimesToPay;
import com.winemall.settings.Vat;
import org.jspecify.annotations.Nullable;

/// A snapshot of the settings that the rules depend on. The merchant can change some at run time,
/// so beans inject a `Supplier` of this record, and each batch uses one snapshot throughout.
public record OrderSettings(
        OrderTimes times,
        TimesToPay timesToPay,
        FulfilmentSettings fulfilment,
        PaymentSettings payments,
        PaymentMode mode,
        ConsumerLaw law,
        Vat vat) {

    /// Returns the conditions that an order placed now locks in.
    public Conditions conditions(@Nullable Fulfilment wanted) {
        return new Conditions(
                fulfilment.rateTo(wanted).orElseGet(this::homeRate),
                vatRateAt(wanted),
                law.withdrawalDays());
    }

    /// Returns today's VAT for an order with this choice.
    public VatRate vatRateAt(@Nullable Fulfilment wanted) {
        var address = wanted == null ? null : wanted.address();
        return address == null
                ? VatRate.in(null, vat)
                : vatRateAt(address.country(), address.postalCode());
    }

    public VatRate vatRateAt(String country, String postalCode) {
        return VatRate.in(fulfilment.tariff().zoneAt(country, postalCode).orElse(null), vat);
    }

    /// Returns the delivery rate that is assumed until a customer has given an address.
    public DeliveryRate homeRate() {
        return fulfilment.tariff().homeRate(law.country());
    }
}
