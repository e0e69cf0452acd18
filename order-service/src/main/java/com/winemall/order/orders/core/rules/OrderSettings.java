package com.winemall.order.orders.core.rules;

import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderTimes;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.payments.PaymentSettings;
import com.winemall.order.orders.core.pricing.Conditions;
import com.winemall.order.orders.core.pricing.VatRate;
import com.winemall.settings.delivery.VatArea;
import com.winemall.settings.law.ConsumerLaw;
import com.winemall.settings.sections.TimesToPay;
import com.winemall.settings.sections.Vat;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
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

    /// Returns the conditions of an order that is placed now.
    public Conditions conditions(@Nullable Fulfilment requested, Instant now) {
        return new Conditions(
                fulfilment.rateTo(requested).orElseGet(this::domesticRate),
                vatRateAt(requested, dayOf(now)),
                law.withdrawalDays());
    }

    /// Returns the VAT of an order with this choice that is paid on this day.
    public VatRate vatRateAt(@Nullable Fulfilment requested, LocalDate paidOn) {
        var address = requested == null ? null : requested.address();
        return address == null
                ? VatRate.ofShop(vat, paidOn)
                : vatRateAt(address.country(), address.postalCode(), paidOn);
    }

    public VatRate vatRateAt(String country, String postalCode, LocalDate paidOn) {
        return VatRate.in(
                fulfilment.tariff().zoneAt(country, postalCode).orElse(null),
                vatArea().contains(country, postalCode),
                vat,
                paidOn);
    }

    public LocalDate dayOf(Instant time) {
        return LocalDate.ofInstant(time, law.zone());
    }

    public VatArea vatArea() {
        return VatArea.of(law.country());
    }

    /// Returns the delivery rate that is assumed until a customer has given an address.
    public DeliveryRate domesticRate() {
        return fulfilment.tariff().domesticRate(law.country());
    }

    /// Returns the time to pay for a customer who may be away.
    Duration unattendedPaymentWindowOf(Order order) {
        return Objects.requireNonNullElse(
                order.terms().unattendedPaymentWindow(), timesToPay.unattendedPaymentWindow());
    }
}
