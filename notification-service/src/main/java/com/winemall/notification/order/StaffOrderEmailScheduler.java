package com.winemall.notification.order;

import com.winemall.contracts.order.OrderEvent;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailId;
import com.winemall.notification.email.EmailRepository;
import com.winemall.settings.CurrentSettings;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Addresses and schedules the emails to staff about order events. The caller enqueues them.
@Component
class StaffOrderEmailScheduler {

    private final EmailRepository emails;
    private final CurrentSettings currentSettings;
    private final NewOrderRecipientRepository recipients;

    StaffOrderEmailScheduler(
            EmailRepository emails,
            CurrentSettings currentSettings,
            NewOrderRecipientRepository recipients) {
        this.emails = emails;
        this.currentSettings = currentSettings;
        this.recipients = recipients;
    }

    Stream<Email> toMerchant(OrderEvent event, EmailContent content) {
        var address = currentSettings.get().merchant().email();
        // A shop that is being set up has no address of its own yet.
        if (address == null || address.isBlank()) {
            return Stream.empty();
        }
        var cause = event.orderId() + "/" + event.version();
        return Stream.of(
                new Email(emails.newId(), cause, null, new Addressee.Staff(address), content));
    }

    /// An address is not notified of orders that were paid before it was added.
    Stream<Email> newOrders(List<OrderEvent.OrderPaid> paid) {
        if (paid.isEmpty()) {
            return Stream.empty();
        }
        return recipients.addedAt().entrySet().stream()
                .flatMap(to ->
                        paid.stream()
                                .filter(it -> !it.paidAt().isBefore(to.getValue()))
                                .map(it -> newOrder(emails.newId(), it, to.getKey())));
    }

    /// The staff email about a pick-up is delayed like a reminder, so that it is cancelled if the
    /// order is paid in the store and collected right away.
    static Email newOrder(EmailId id, OrderEvent.OrderPaid paid, String to) {
        boolean isPickup = paid.purchase().storeName() != null;
        return new Email(
                id,
                isPickup
                        ? OrderEmailCauses.pickupCauseOf(paid)
                        : paid.orderId() + "/" + paid.version(),
                null,
                new Addressee.Staff(to),
                OrderEmailFactory.newOrder(paid),
                isPickup ? Email.Schedule.afterPickupPayment(paid.paidAt()) : null);
    }
}
