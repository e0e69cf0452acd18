package com.winemall.notification.order;

import com.winemall.audit.order.RepublishedEvent;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.PaymentMethod;
import com.winemall.contracts.QuietHours;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.topic.Topics;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailId;
import com.winemall.notification.email.EmailListener;
import com.winemall.notification.email.EmailLockRepository;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.EmailRetention;
import com.winemall.notification.email.EmailSettings;
import com.winemall.notification.email.OrderRecipientRepository;
import com.winemall.notification.email.OrderReminderRepository;
import com.winemall.notification.webhook.OrderWebhookPublisher;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.Received;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Enqueues emails to customers about orders that are paid, shipped, collected or refunded, and to
/// the merchant about payments that need a decision. It also cancels the unsent payment requests
/// and reminders that an event makes obsolete.
///
/// An email's *cause* is its deduplication key, usually the order ID. Emails are cancelled by it.
@Component
class OrderProgressListener extends EmailListener<OrderEvent> {

    private static final String SOURCE = "order-service";

    private final OrderWebhookPublisher webhooks;
    private final EmailRepository emails;
    private final OrderReminderRepository reminders;
    private final EmailSettings settings;
    private final CurrentSettings currentSettings;
    private final NewOrderRecipientRepository recipients;
    private final Clock clock;
    private final EmailLockRepository locks;
    private final OrderRecipientRepository orderRecipients;

    OrderProgressListener(
            OrderWebhookPublisher webhooks,
            EmailRepository emails,
            OrderReminderRepository reminders,
            EmailSettings settings,
            CurrentSettings currentSettings,
            NewOrderRecipientRepository recipients,
            Clock clock,
            EmailRetention retention,
            EmailLockRepository locks,
            OrderRecipientRepository orderRecipients) {
        super(Topics.ORDER_EVENTS, "orders", retention);
        this.webhooks = webhooks;
        this.emails = emails;
        this.reminders = reminders;
        this.currentSettings = currentSettings;
        this.settings = settings;
        this.recipients = recipients;
        this.clock = clock;
        this.locks = locks;
        this.orderRecipients = orderRecipients;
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
        only(OrderEvent.OrderEmailCorrected.class, events).forEach(orderRecipients::redirect);
        only(OrderEvent.OrderClaimed.class, events).forEach(orderRecipients::reassign);
        cancelObsoleteReminders(events);
        reminders.allowRemindersAgain(ordersWithBalanceDue(events));
        var invalidations =
                events.stream().filter(OrderProgressListener::invalidatesPickupCode).toList();
        invalidations.forEach(
                it -> reminders.deleteReminder(OrderEmailCauses.pickupCauseOf(it), it.version()));
        var rewritten = rewritePaymentRequests(events);
        emails.enqueue(
                Stream.concat(
                                events.stream()
                                        .filter(it -> !hasInvalidPickupCode(it, invalidations))
                                        .flatMap(it -> emailsFor(it, rewritten)),
                                newOrders(only(OrderEvent.OrderPaid.class, events)))
                        .toList());
        only(OrderEvent.PickupStoreRelocated.class, events).forEach(reminders::moveStore);
        replaceReminders(only(OrderEvent.PaymentMethodChosen.class, events));
        only(OrderEvent.PaymentRequestRevised.class, events).forEach(reminders::reviseAmount);
        reminders.postponePaymentRequests(only(OrderEvent.PaymentPageOpened.class, events));
        reminders.extendPayments(only(OrderEvent.PaymentExtended.class, events));
        reminders.extendPickups(
                only(OrderEvent.OrderReady.class, events).stream()
                        .filter(OrderEvent.OrderReady::extended)
                        .toList());
    }

    /// Returns the orders whose payment request had not been sent, and so could take the change.
    private Set<OrderId> rewritePaymentRequests(List<OrderEvent> events) {
        Map<OrderId, OrderReminderRepository.Revision> latest = new HashMap<>();
        for (var request : only(OrderEvent.PaymentRequestRevised.class, events)) {
            if (onlineDeadline(request).isPresent()) {
                latest.merge(
                        request.orderId(),
                        OrderEmailFactory.revisionOf(request),
                        (a, b) -> a.version() > b.version() ? a : b);
            }
        }
        return reminders.rewritePaymentRequests(latest.values());
    }

    /// Enqueues the customers' emails for events that never arrived, and applies these events to
    /// the recipients and the reminders.
    void enqueueMissing(List<RepublishedEvent> republished) {
        var events = republished.stream().map(RepublishedEvent::event).toList();
        lockOrdersOf(events.stream());
        only(OrderEvent.OrderClaimed.class, events).forEach(orderRecipients::reassign);
        cancelObsoleteReminders(events);
        emails.enqueue(
                republished.stream()
                        .flatMap(it -> toCustomer(it.event(), OrderEmailCauses.causeOf(it)))
                        .toList());
        reminders.extendPickups(only(OrderEvent.OrderReady.class, events));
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
        emails.enqueue(latest.values().stream().flatMap(this::offlinePaymentReminder).toList());
    }

    private Stream<Email> offlinePaymentReminder(OrderEvent.PaymentMethodChosen choice) {
        return Email.Schedule.ofOfflinePaymentReminder(
                choice.paymentDueAt(), currentSettings.get().zone(), clock.instant())
                .map(schedule ->
                        paymentReminder(
                                choice,
                                choice.customerId(),
                                OrderEmailFactory.reminderOf(choice),
                                schedule))
                .stream();
    }

    private Email paymentReminder(
            OrderEvent event, CustomerId customer, EmailContent content, Email.Schedule schedule) {
        return new Email(
                emails.newId(),
                event.orderId().toString(),
                new Email.Source(SOURCE, event.version()),
                new Addressee.Customer(customer),
                content,
                schedule);
    }

    private static boolean invalidatesPickupCode(OrderEvent event) {
        return event instanceof OrderEvent.ReadinessUndone
                || event instanceof OrderEvent.AddressChanged
                || event instanceof OrderEvent.OrderEmailCorrected;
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

    private void cancelObsoleteReminders(List<OrderEvent> events) {
        reminders.cancelReminders(
                events.stream()
                        .flatMap(OrderProgressListener::causesOfObsoleteReminders)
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

    /// @param rewritten the orders whose unsent payment request already has the revision
    private Stream<Email> emailsFor(OrderEvent event, Set<OrderId> rewritten) {
        if (event instanceof OrderEvent.PaymentRequestRevised request
                && request.method() == PaymentMethod.PROVIDER
                && rewritten.contains(request.orderId())) {
            return reminder(request);
        }
        var forMerchant = OrderEmailFactory.forMerchant(event);
        if (forMerchant != null) {
            var address = currentSettings.get().merchant().email();
            // A shop that is being set up has no address of its own yet.
            if (address == null || address.isBlank()) {
                return Stream.empty();
            }
            var to = new Addressee.Staff(address);
            return Stream.of(
                    new Email(
                            emails.newId(),
                            event.orderId() + "/" + event.version(),
                            null,
                            to,
                            forMerchant));
        }
        return toCustomer(event, OrderEmailCauses.causeOf(event));
    }

    private Stream<Email> toCustomer(OrderEvent event, String cause) {
        var progress =
                Optional.ofNullable(OrderEmailFactory.emailOf(event))
                        .map(found ->
                                new Email(
                                        emails.newId(),
                                        cause,
                                        new Email.Source(SOURCE, event.version()),
                                        new Addressee.Customer(found.customer()),
                                        found.content(),
                                        scheduleOf(event)))
                        .stream();
        if (event instanceof OrderEvent.PaymentRequestRevised request) {
            return Stream.concat(progress, reminder(request));
        }
        return event instanceof OrderEvent.OrderReady ready
                ? Stream.concat(progress, reminder(ready))
                : progress;
    }

    private Email.@Nullable Schedule scheduleOf(OrderEvent event) {
        if (event instanceof OrderEvent.OrderPaid paid && awaitsInvoice(paid)) {
            return Email.Schedule.afterInvoicing(clock.instant());
        }
        // A customer who pays online has often changed the order at checkout, and is about to pay.
        return event instanceof OrderEvent.PaymentRequestRevised it
                ? onlineDeadline(it)
                        .map(deadline -> Email.Schedule.afterCheckout(clock.instant(), deadline))
                        .orElse(null)
                : null;
    }

    private boolean awaitsInvoice(OrderEvent.OrderPaid paid) {
        boolean isFirstPayment = paid.repeated() == null;
        return currentSettings.get().invoices().enabled() && paid.total() > 0 && isFirstPayment;
    }

    private static Optional<Instant> onlineDeadline(OrderEvent.PaymentRequestRevised request) {
        return Optional.ofNullable(request.paymentDueAt())
                .filter(_ -> request.method() == PaymentMethod.PROVIDER);
    }

    /// An address is not notified of orders that were paid before it was added.
    private Stream<Email> newOrders(List<OrderEvent.OrderPaid> paid) {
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

    /// An order whose short payment window was extended has no reminder yet.
    private Stream<Email> reminder(OrderEvent.PaymentRequestRevised request) {
        var deadline = onlineDeadline(request).orElse(null);
        if (deadline == null
                || !QuietHours.isLong(Duration.between(request.revisedAt(), deadline))) {
            return Stream.empty();
        }
        var content = new OrderEmail.PaymentReminder(request.orderId(), deadline);
        return Email.Schedule.ofPaymentReminder(
                deadline, currentSettings.get().zone(), clock.instant())
                .map(schedule -> paymentReminder(request, request.customerId(), content, schedule))
                .stream();
    }

    private Stream<Email> reminder(OrderEvent.OrderReady ready) {
        return Email.Schedule.ofReminder(
                ready.collectBy(), settings.pickupReminderLead(), clock.instant())
                .map(schedule ->
                        new Email(
                                emails.newId(),
                                OrderEmailCauses.pickupCauseOf(ready),
                                new Email.Source(SOURCE, ready.version()),
                                new Addressee.Customer(ready.customerId()),
                                OrderEmailFactory.reminderOf(ready),
                                schedule))
                .stream();
    }
}
