package com.winemall.notification.order;

import com.winemall.contracts.Message;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.notification.content.MailContent;
import java.util.Optional;

/// It is in this package to reach the real [OrderMailFactory] and [OutcomeMailFactory].
public final class SimulatedMails {

    private SimulatedMails() {}

    /// Returns the mail that the customer gets for an event or an outcome of an order.
    public static Optional<MailContent> of(Message message) {
        return message instanceof OrderEvent event
                ? Optional.ofNullable(OrderMailFactory.mailOf(event))
                        .map(OrderMailFactory.ToCustomer::content)
                : Optional.ofNullable(OutcomeMailFactory.contentOf((OrderOutcome) message, null));
    }

    /// Returns the cause of that mail. A cause has at most one mail of each kind.
    public static String causeOf(Message message) {
        return message instanceof OrderEvent event ? OrderMailCauses.causeOf(event) : message.key();
    }
}
