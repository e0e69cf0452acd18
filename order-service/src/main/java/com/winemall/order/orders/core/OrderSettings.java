package com.winemall.order.orders.core;

import java.time.ZoneId;

/// The settings that the rules depend on.
///
/// @param zone of the shop
public record OrderSettings(
        OrderTimes times,
        FulfilmentSettings fulfilment,
        PaymentSettings payments,
        PaymentMode mode,
        ZoneId zone) {

    public OrderSettings {
        payments.requireChargeable(fulfilment.deliveryCost());
    }
}
