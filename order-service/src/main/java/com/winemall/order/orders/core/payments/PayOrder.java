package com.winemall.order.orders.core.payments;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.Order;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/// @param expectedTotal the most that may be charged, in minor units; null accepts any total
public record PayOrder(
        OrderId orderId, CustomerId customerId, PaymentToken token, @Nullable Long expectedTotal) {

    public sealed interface Outcome {

        /// The payment is authorised, or its result is still unknown. The order status shows
        /// whether it is paid, still PAYING, or has ended.
        record Accepted(Order order) implements Outcome {}

        /// The provider declined the card. The customer may try another one before the deadline.
        record Declined(Order order, String reason) implements Outcome {}

        /// The customer's payment does not count for the order, for example because it has another
        /// amount. The money is returned when the order ends.
        record Rejected(Order order, String reason) implements Outcome {}

        /// The customer has to act at the provider's page first, and then pays again.
        record ActionRequired(Order order, URI url) implements Outcome {}

        /// There is no such order, or it belongs to another customer.
        record NotFound() implements Outcome {}

        /// Too many payments are in flight, or another for the same box is. Nothing was charged, so
        /// a retry with the same token is safe.
        record Busy() implements Outcome {}

        /// This service has not confirmed a payment. The provider's payment window may nevertheless
        /// have charged the customer.
        sealed interface Rejection extends Outcome {

            Order order();
        }

        /// The provider cannot be reached.
        record Unavailable(Order order) implements Rejection {}

        /// The deadline has passed.
        record DeadlinePassed(Order order) implements Rejection {}

        /// The order has no address, and the shop offers no pick-up.
        record AddressMissing(Order order) implements Rejection {}

        /// With the chosen pick-up or delivery, the amount would be too small to charge.
        record BelowMinimumCharge(Order order) implements Rejection {}

        /// Paying at pick-up is only possible for an order that is collected in a store.
        record PickupRequired(Order order) implements Rejection {}

        /// The customer has changed the payment method too often.
        record MethodIsFixed(Order order) implements Rejection {}

        /// The order costs more than the customer was shown.
        record TotalIncreased(Order order) implements Rejection {}

        /// The order's status does not allow a payment.
        record NotPayable(Order order) implements Rejection {}
    }
}
