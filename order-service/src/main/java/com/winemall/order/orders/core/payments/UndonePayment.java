package com.winemall.order.orders.core.payments;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.VatRate;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A payment recorded by mistake, with its accounting data. The order was reopened, and may get
/// another bill and payment.
///
/// @param amount the amount, in minor units
/// @param country the delivery country; null if the order had no address
public record UndonePayment(
        OrderId orderId,
        Instant paidAt,
        Instant withdrawnAt,
        long amount,
        PaymentMethod method,
        Bill bill,
        @Nullable String country,
        VatRate vat) {}
