package com.winemall.notification.order;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.QuietHours;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.EmailSettings;
import com.winemall.settings.CurrentSettings;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Addresses and schedules the emails and reminders to customers about order events. The caller
/// enqueues them.
@Component
class CustomerOrderEmailScheduler {

    private static final String SOURCE = "order-service";

    private final EmailRepository emails;
    private final EmailSettings settings;
    private final CurrentSettings currentSettings;
    private final Clock clock;

    CustomerOrderEmailScheduler(
            EmailRepository emails,
            EmailSettings settings,
            CurrentSettings currentSettings,
            Clock clock) {
        this.emails = emails;
        this.settings = settings;
        this.currentSettings = currentSettings;
        this.clock = clock;
    }

    Stream<Email> of(OrderEvent event, String cause) {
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
        if (awaitsDocument(event)) {
            return Email.Schedule.afterInvoicing(clock.instant());
        }
        // A customer who pays online has often changed the order at checkout, and is about to pay.
        return event instanceof OrderEvent.PaymentRequestRevised it
                ? onlineDeadline(it)
                        .map(deadline -> Email.Schedule.afterCheckout(clock.instant(), deadline))
                        .orElse(null)
                : null;
    }

    /// Returns whether the event's email should enclose an invoice or a credit note.
    private boolean awaitsDocument(OrderEvent event) {
        boolean isFirstPayment =
                event instanceof OrderEvent.OrderPaid paid
                        && paid.total() > 0
                        && paid.repeated() == null;
        return (isFirstPayment || event instanceof OrderEvent.OrderRefunded)
                && currentSettings.get().invoices().enabled();
    }

    static Optional<Instant> onlineDeadline(OrderEvent.PaymentRequestRevised request) {
        return Optional.ofNullable(request.paymentDueAt())
                .filter(_ -> request.method() == PaymentMethod.PROVIDER);
    }

    /// An order whose short payment window was extended has no reminder yet.
    Stream<Email> reminder(OrderEvent.PaymentRequestRevised request) {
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

    Stream<Email> offlinePaymentReminder(OrderEvent.PaymentMethodChosen choice) {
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
}
