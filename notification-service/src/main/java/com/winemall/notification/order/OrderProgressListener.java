package com.winemall.notification.order;

import com.winemall.audit.order.RepublishedEvent;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.topic.Topics;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailListener;
import com.winemall.notification.email.EmailLockRepository;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.EmailRetention;
import com.winemall.notification.webhook.OrderWebhookPublisher;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.Received;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Enqueues emails to customers about orders that are paid, shipped, collected or refunded, and to
/// the merchant about payments that need a decision. [QueuedOrderEmailUpdater] changes the earlier
/// emails that an event outdates.
///
/// An email's *cause* is its deduplication key, usually the order ID. Emails are cancelled by it.
@Component
class OrderProgressListener extends EmailListener<OrderEvent> {

    private final OrderWebhookPublisher webhooks;
    private final EmailRepository emails;
    private final EmailLockRepository locks;
    private final CustomerOrderEmailScheduler customerEmails;
    private final StaffOrderEmailScheduler staffEmails;
    private final QueuedOrderEmailUpdater queued;

    OrderProgressListener(
            OrderWebhookPublisher webhooks,
            EmailRepository emails,
            EmailRetention retention,
            EmailLockRepository locks,
            CustomerOrderEmailScheduler customerEmails,
            StaffOrderEmailScheduler staffEmails,
            QueuedOrderEmailUpdater queued) {
        super(Topics.ORDER_EVENTS, "orders", retention);
        this.webhooks = webhooks;
        this.emails = emails;
        this.locks = locks;

        this.customerEmails = customerEmails;
        this.staffEmails = staffEmails;
        this.queued = queued;
    }

    @Override
    public boolean listensFor(Class<? extends Message> type) {
        return type != OrderEvent.OrderPlaced.class;
    }

    /// Webhooks share this consumer, because one of their own would cost each order CPU time.
    @Override
    public List<Outgoing> onPoll(List<Received<OrderEvent>> messages) {
        lockOrdersOf(messages.stream().map(Received::message));
        webhooks.storeEvents(messages);
        return super.onPoll(messages);
    }

    @Override
    protected void handle(List<OrderEvent> events) {
        queued.redirectAndCancel(events);
        var invalidations =
                events.stream().filter(QueuedOrderEmailUpdater::invalidatesPickupCode).toList();
        var rewritten = queued.rewritePaymentRequests(events);
        emails.enqueue(
                Stream.concat(
                                events.stream()
                                        .filter(it -> !hasInvalidPickupCode(it, invalidations))
                                        .flatMap(it -> emailsFor(it, rewritten)),
                                staffEmails.newOrders(only(OrderEvent.OrderPaid.class, events)))
                        .toList());
        queued.reschedule(events);
    }

    /// Enqueues the customers' emails for events that never arrived, and applies these events to
    /// the recipients and the reminders.
    void enqueueMissing(List<RepublishedEvent> republished) {
        var events = republished.stream().map(RepublishedEvent::event).toList();
        lockOrdersOf(events.stream());
        queued.reassign(events);
        queued.cancelObsoleteReminders(events);
        emails.enqueue(
                republished.stream()
                        .flatMap(it -> customerEmails.of(it.event(), OrderEmailCauses.causeOf(it)))
                        .toList());
        queued.extendPickups(only(OrderEvent.OrderReady.class, events));
    }

    /// A payment that is moved to another order changes that order's emails too.
    private void lockOrdersOf(Stream<OrderEvent> events) {
        locks.lockOrders(
                events.flatMap(event ->
                        event instanceof OrderEvent.OfflinePaymentRecorded payment
                                        && payment.movedTo() != null
                                ? Stream.of(event.orderId(), payment.movedTo())
                                : Stream.of(event.orderId())));
    }

    /// Returns whether the event has a pick-up code that a later event of the same poll has made
    /// invalid.
    private static boolean hasInvalidPickupCode(OrderEvent event, List<OrderEvent> invalidations) {
        return event instanceof OrderEvent.OrderReady
                && invalidations.stream()
                        .anyMatch(it ->
                                it.orderId().equals(event.orderId())
                                        && it.version() > event.version());
    }

    /// @param rewritten the orders whose unsent payment request already has the revision
    private Stream<Email> emailsFor(OrderEvent event, Set<OrderId> rewritten) {
        if (event instanceof OrderEvent.PaymentRequestRevised request
                && request.method() == PaymentMethod.PROVIDER
                && rewritten.contains(request.orderId())) {
            return customerEmails.reminder(request);
        }
        var forMerchant = OrderEmailFactory.forMerchant(event);
        return Stream.concat(
                customerEmails.of(event, OrderEmailCauses.causeOf(event)),
                forMerchant == null ? Stream.empty() : staffEmails.toMerchant(event, forMerchant));
    }
}
