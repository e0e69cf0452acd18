package com.winemall.order.orders.payments;

import com.winemall.contracts.order.PaymentMethod;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// An available payment method.
///
/// @param method the payment method: online (`PROVIDER`), at pick-up, or by bank transfer
/// @param within the method's payment window, as an ISO 8601 duration; absent if the order's
///   deadline is unchanged. A transfer's deadline can be later, because it counts banking days
public record OrderPaymentMethod(PaymentMethod method, @Nullable Duration within) {}
