package com.winemall.notification.order;

import com.winemall.contracts.Message;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.notification.content.MailContent;
import java.util.Optional;

/// It is in this package to reach the real [OrderMails] and [OutcomeMails].
public final class SimulatedMails {

    private SimulatedMails() {}

    /// Returns the mail that the customer gets for an event or an outcome of an order.
    public static Optional<MailContent> of(Message message) {
        return message instanceof OrderEvent event
                ? Optional.ofNullable(OrderMails.mailOf(event)).map(OrderMails.ToCustomer::content)
                : Optional.ofNullable(OutcomeMails.contentOf((OrderOutcome) message, null));
    }

    /// Returns the cause of that mail. A cause has at most one mail of each kind.
    public static String causeOf(Message message) {
        return message instanceof OrderEvent event ? OrderMailCauses.causeOf(event) : message.key();
    }
}
