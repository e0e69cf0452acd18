package com.winemall.notification.order;

import com.winemall.contracts.Message;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.notification.content.EmailContent;
import java.util.Optional;

/// It is in this package to reach the real [OrderEmailFactory] and [OutcomeEmailFactory].
public final class SimulatedEmails {

    private SimulatedEmails() {}

    /// Returns the email that the customer gets for an event or an outcome of an order.
    public static Optional<EmailContent> of(Message message) {
        return message instanceof OrderEvent event
                ? Optional.ofNullable(OrderEmailFactory.emailOf(event))
                        .map(OrderEmailFactory.ToCustomer::content)
                : Optional.ofNullable(OutcomeEmailFactory.contentOf((OrderOutcome) message, null));
    }

    /// Returns the cause of that email. A cause has at most one email of each kind.
    public static String causeOf(Message message) {
        return message instanceof OrderEvent event
                ? OrderEmailCauses.causeOf(event)
                : message.key();
    }
}
