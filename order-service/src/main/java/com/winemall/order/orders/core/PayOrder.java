package com.winemall.order.orders.core;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import java.net.URI;

public record PayOrder(OrderId orderId, CustomerId customerId, PaymentToken token) {

    public sealed interface Outcome {

        /// The money is authorised, or may be. The order's status tells whether it is paid, still
        /// PAYING, or has ended.
        record Taken(Order order) implements Outcome {}

        /// The provider declined the card. The customer may try another one before the deadline.
        record Declined(Order order, String reason) implements Outcome {}

        /// What the customer paid does not pay the order. It is returned when the order ends.
        record Rejected(Order order, String reason) implements Outcome {}

        /// The customer has to act at the provider's page first, and then pays again.
        record ActionRequired(Order order, URI url) implements Outcome {}

        /// There is no such order, or it belongs to another customer.
        record NotFound() implements Outcome {}

        /// So many customers are paying that this payment's turn did not come. Nothing was done.
        record Busy() implements Outcome {}

        /// We have confirmed no payment. The provider's window may have taken money by itself.
        sealed interface Refusal extends Outcome {

            Order order();
        }

        /// The provider cannot be reached.
        record Unavailable(Order order) implements Refusal {}

        /// The deadline has passed.
        record WindowClosed(Order order) implements Refusal {}

        /// The order can only be sent, and has no address.
        record AddressMissing(Order order) implements Refusal {}

        /// The order's status does not allow a payment.
        record NotPayable(Order order) implements Refusal {}
    }
}
