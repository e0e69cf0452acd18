package com.winemall.notification.order;

import static com.winemall.starter.messaging.BatchListener.only;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.QuietHours;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailId;
import com.winemall.notification.email.EmailQueryRepository;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.OrderReminderRepository;
import com.winemall.notification.restock.RestockNoticeService;
import com.winemall.settings.CurrentSettings;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Enqueues the emails about order outcomes, and updates the reminders and restock notices that
/// they affect.
@Component
class OrderOutcomeHandler {

    private final EmailRepository emails;
    private final OrderReminderRepository reminders;
    private final PaymentRequestReportJob reports;
    private final EmailQueryRepository queries;
    private final RestockNoticeService notices;
    private final CurrentSettings currentSettings;
    private final Clock clock;

    OrderOutcomeHandler(
            EmailRepository emails,
            OrderReminderRepository reminders,
            PaymentRequestReportJob reports,
            EmailQueryRepository queries,
            RestockNoticeService notices,
            CurrentSettings currentSettings,
            Clock clock) {
        this.emails = emails;
        this.reminders = reminders;
        this.reports = reports;
        this.queries = queries;
        this.notices = notices;
        this.currentSettings = currentSettings;
        this.clock = clock;
    }

    void handle(List<OrderOutcome> outcomes) {
        var deadlines = missedDeadlines(outcomes);
        List<Email> toEnqueue = new ArrayList<>();
        Map<EmailId, OrderCanceled> outOfStock = new HashMap<>();
        Map<EmailId, OrderId> paymentRequests = new HashMap<>();
        Set<EmailId> awaited = new HashSet<>();
        Set<String> settled = new HashSet<>();
        for (var outcome : outcomes) {
            var content = OutcomeEmailFactory.contentOf(outcome, deadlines.get(outcome.orderId()));
            if (content == null) {
                continue;
            }
            var email = email(outcome, content, scheduleOf(outcome));
            toEnqueue.add(email);
            if (outcome instanceof OrderCompleted completed) {
                paymentRequests.put(email.id(), completed.orderId());
                if (completed.unattended() != null) {
                    awaited.add(email.id());
                }
                reminder(completed).ifPresent(toEnqueue::add);
            } else if (outcome instanceof OrderCanceled canceled
                    && content instanceof OrderEmail.OutOfStock) {
                // An order that was out of stock never had a reminder, so its cause need not be
                // settled.
                outOfStock.put(email.id(), canceled);
            } else if (outcome instanceof OrderCanceled) {
                settled.add(email.cause());
            }
        }
        var written = emails.enqueue(toEnqueue);
        awaited.retainAll(written);
        reports.track(awaited);
        outOfStock.keySet().retainAll(written);
        paymentRequests.keySet().retainAll(written);
        // The order of these calls avoids a deadlock: restocks also lock products before
        // subscriptions.
        notices.outOfStock(outOfStock.values());
        notices.ordered(only(OrderCompleted.class, outcomes), Set.copyOf(paymentRequests.values()));
        reminders.cancelReminders(settled);
    }

    /// A customer at a checkout gets the payment request only after abandoning it. All other emails
    /// are due at once.
    private Email.@Nullable Schedule scheduleOf(OrderOutcome outcome) {
        return outcome instanceof OrderCompleted it && isAtCheckout(it)
                ? Email.Schedule.afterCheckout(clock.instant(), it.paymentDueAt())
                : null;
    }

    /// In a short payment window, the delayed payment request is the only reminder.
    private Optional<Email> reminder(OrderCompleted order) {
        if (isAtCheckout(order) && !hasLongWindow(order)) {
            return Optional.empty();
        }
        return Email.Schedule.ofPaymentReminder(
                        order.paymentDueAt(), currentSettings.get().zone(), clock.instant())
                .map(schedule -> email(order, OutcomeEmailFactory.reminderOf(order), schedule));
    }

    /// Waitlists and ballots serve customers who are away, and so may a sale with a long window.
    private boolean isAtCheckout(OrderCompleted order) {
        return !order.reservedAfterWait()
                && order.won() == null
                && (order.saleId() == null || !hasLongWindow(order));
    }

    private boolean hasLongWindow(OrderCompleted order) {
        return QuietHours.isLong(Duration.between(clock.instant(), order.paymentDueAt()));
    }

    /// The deadlines of orders that were not paid or not collected in time, from an outcome of the
    /// same poll or from the email that notified the customer.
    private Map<OrderId, Instant> missedDeadlines(List<OrderOutcome> outcomes) {
        // If an overdue order has no email with a pick-up deadline, the shop was too late and not
        // the customer.
        var deadlines = queries.pickupDeadlines(ended(outcomes, CancelReason.OVERDUE));
        var unpaid = ended(outcomes, CancelReason.PAYMENT_TIMEOUT);
        deadlines.putAll(queries.paymentDeadlines(unpaid));
        for (var completed : only(OrderCompleted.class, outcomes)) {
            if (unpaid.contains(completed.orderId())) {
                deadlines.putIfAbsent(completed.orderId(), completed.paymentDueAt());
            }
        }
        return deadlines;
    }

    private static Set<OrderId> ended(List<OrderOutcome> outcomes, CancelReason reason) {
        return only(OrderCanceled.class, outcomes).stream()
                .filter(canceled -> canceled.reason() == reason)
                .map(OrderCanceled::orderId)
                .collect(Collectors.toSet());
    }

    private Email email(
            OrderOutcome outcome, EmailContent content, Email.@Nullable Schedule schedule) {
        return new Email(
                emails.newId(),
                outcome.orderId().toString(),
                new Email.Source("order-orchestrator", outcome.version()),
                new Addressee.Customer(outcome.customerId()),
                content,
                schedule);
    }
}
