package com.winemall.order.core;

/// The settings that the rules depend on.
public record OrderSettings(
        OrderTimes times,
        FulfilmentSettings fulfilment,
        PaymentSettings payments,
        PaymentMode mode) {

    public OrderSettings {
        payments.requireChargeable(fulfilment.deliveryCost());
    }
}
