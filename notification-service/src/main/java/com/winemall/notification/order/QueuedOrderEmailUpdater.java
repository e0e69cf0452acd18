package com.winemall.notification.order;

import static com.winemall.starter.messaging.BatchListener.only;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.OrderRecipientRepository;
import com.winemall.notification.email.OrderReminderRepository;
import com.winemall.notification.email.UnsentEmailRepository;
import java.time.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Applies order events to the emails that are not sent yet: redirects, rewrites, postpones or
/// cancels them.
@Component
class QueuedOrderEmailUpdater {

    private final EmailRepository emails;
    private final OrderReminderRepository reminders;
    private final OrderRecipientRepository orderRecipients;
    private final CustomerOrderEmailScheduler customerEmails;
    private final UnsentEmailRepository unsent;
    private final Clock clock;

    QueuedOrderEmailUpdater(
            EmailRepository emails,
            OrderReminderRepository reminders,
            OrderRecipientRepository orderRecipients,
            CustomerOrderEmailScheduler customerEmails,
            UnsentEmailRepository unsent,
            Clock clock) {
        this.emails = emails;
        this.reminders = reminders;
        this.orderRecipients = orderRecipients;
        this.customerEmails = customerEmails;
        this.unsent = unsent;
        this.clock = clock;
    }

    /// Call this before the emails of these events are enqueued.
    void redirectAndCancel(List<OrderEvent> events) {
        only(OrderEvent.OrderEmailCorrected.class, events).forEach(orderRecipients::redirect);
        reassign(events);
        cancelObsoleteReminders(events);
        reminders.allowRemindersAgain(ordersWithBalanceDue(events));
        events.stream()
                .filter(QueuedOrderEmailUpdater::invalidatesPickupCode)
                .forEach(it ->
                        reminders.deleteReminder(OrderEmailCauses.pickupCauseOf(it), it.version()));
    }

    /// Call this after the emails of these events are enqueued, because it changes them too.
    void reschedule(List<OrderEvent> events) {
        only(OrderEvent.PickupStoreRelocated.class, events).forEach(reminders::moveStore);
        unsent.encloseCreditNotes(
                only(OrderEvent.OrderRefunded.class, events).stream()
                        .map(OrderEvent::orderId)
                        .toList(),
                clock.instant());
        replaceReminders(only(OrderEvent.PaymentMethodChosen.class, events));
        only(OrderEvent.PaymentRequestRevised.class, events).forEach(reminders::reviseAmount);
        reminders.postponePaymentRequests(only(OrderEvent.PaymentPageOpened.class, events));
        reminders.extendPayments(only(OrderEvent.PaymentExtended.class, events));
        extendPickups(
                only(OrderEvent.OrderReady.class, events).stream()
                        .filter(OrderEvent.OrderReady::extended)
                        .toList());
    }

    void reassign(List<OrderEvent> events) {
        only(OrderEvent.OrderClaimed.class, events).forEach(orderRecipients::reassign);
    }

    void extendPickups(List<OrderEvent.OrderReady> events) {
        reminders.extendPickups(events);
    }

    /// Returns the orders whose payment request had not been sent, and so could take the change.
    Set<OrderId> rewritePaymentRequests(List<OrderEvent> events) {
        Map<OrderId, OrderReminderRepository.Revision> latest = new HashMap<>();
        for (var request : only(OrderEvent.PaymentRequestRevised.class, events)) {
            if (CustomerOrderEmailScheduler.onlineDeadline(request).isPresent()) {
                latest.merge(
                        request.orderId(),
                        OrderEmailFactory.revisionOf(request),
                        (a, b) -> a.version() > b.version() ? a : b);
            }
        }
        return reminders.rewritePaymentRequests(latest.values());
    }

    /// Only the last payment method chosen for each order gets a reminder. Its cause is the order
    /// itself, so that a payment or the end of the order cancels it.
    private void replaceReminders(List<OrderEvent.PaymentMethodChosen> choices) {
        var latest =
                choices.stream()
                        .collect(
                                Collectors.toMap(
                                        OrderEvent::orderId,
                                        it -> it,
                                        (a, b) -> a.version() > b.version() ? a : b));
        reminders.cancelPaymentRequests(latest.keySet());
        latest.forEach(
                (order, choice) -> reminders.deleteReminder(order.toString(), choice.version()));
        emails.enqueue(
                latest.values().stream().flatMap(customerEmails::offlinePaymentReminder).toList());
    }

    static boolean invalidatesPickupCode(OrderEvent event) {
        return event instanceof OrderEvent.ReadinessUndone
                || event instanceof OrderEvent.AddressChanged
                || event instanceof OrderEvent.OrderEmailCorrected;
    }

    void cancelObsoleteReminders(List<OrderEvent> events) {
        reminders.cancelReminders(
                events.stream()
                        .flatMap(QueuedOrderEmailUpdater::causesOfObsoleteReminders)
                        .collect(Collectors.toSet()));
    }

    /// Returns the orders that have a balance due after all these events.
    private static Set<OrderId> ordersWithBalanceDue(List<OrderEvent> events) {
        Set<OrderId> ordersWithBalanceDue = new HashSet<>();
        for (var event : events) {
            if (event instanceof OrderEvent.OfflinePaymentRecorded payment
                    && payment.missing() > 0) {
                ordersWithBalanceDue.add(event.orderId());
            } else if (OrderEmailCauses.endsReminder(event)) {
                ordersWithBalanceDue.remove(event.orderId());
            }
        }
        return ordersWithBalanceDue;
    }

    static Stream<String> causesOfObsoleteReminders(OrderEvent event) {
        // The payment was moved to a new order, so its customer must not be asked to pay it.
        if (event instanceof OrderEvent.OfflinePaymentRecorded payment
                && payment.movedTo() != null) {
            return Stream.of(payment.movedTo().toString());
        }
        if (!OrderEmailCauses.endsReminder(event)) {
            return Stream.of();
        }
        var order = event.orderId().toString();
        return event instanceof OrderEvent.OrderCollected
                        || event instanceof OrderEvent.OrderCancelRequested
                ? Stream.of(order, OrderEmailCauses.pickupCauseOf(event))
                : Stream.of(order);
    }
}
