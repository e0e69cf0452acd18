package com.winemall.order.orders.core;

import com.winemall.settings.ConsumerLaw;
import com.winemall.settings.TimesToPay;
import com.winemall.settings.Vat;

/// The settings that the rules depend on. The merchant changes some of them at run time, so beans
/// take a `Supplier` of this record, and a batch of orders works with one version throughout.
public record OrderSettings(
        OrderTimes times,
        TimesToPay timesToPay,
        FulfilmentSettings fulfilment,
        PaymentSettings payments,
        PaymentMode mode,
        ConsumerLaw law,
        Vat vat) {

    /// Returns what an order keeps of these settings if it is placed now.
    Conditions conditions() {
        return new Conditions(
                fulfilment.deliveryCost(),
                fulfilment.deliveryFreeFrom(),
                vat.percent(),
                law.withdrawalDays());
    }
}
