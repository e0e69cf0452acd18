package com.winemall.notification.order;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.QuietHours;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.topic.Topics;
import com.winemall.notification.content.MailContent;
import com.winemall.notification.content.OrderMail;
import com.winemall.notification.mail.Addressee;
import com.winemall.notification.mail.Mail;
import com.winemall.notification.mail.MailId;
import com.winemall.notification.mail.MailListener;
import com.winemall.notification.mail.MailLockRepository;
import com.winemall.notification.mail.MailQueryRepository;
import com.winemall.notification.mail.MailRepository;
import com.winemall.notification.mail.MailRetention;
import com.winemall.notification.mail.OrderReminderRepository;
import com.winemall.notification.restock.RestockNoticeService;
import com.winemall.notification.webhook.OrderWebhookPublisher;
import com.winemall.settings.CurrentSettings;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.Received;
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

/// Mails about orders that wait for their payment or have ended.
@Component
class OrderOutcomeListener extends MailListener<OrderOutcome> {

    private final OrderWebhookPublisher webhooks;
    private final MailRepository mails;
    private final OrderReminderRepository reminders;
    private final WinnerMailReportJob winners;
    private final MailQueryRepository queries;
    private final RestockNoticeService notices;
    private final CurrentSettings shop;
    private final Clock clock;
    private final MailLockRepository locks;

    OrderOutcomeListener(
            OrderWebhookPublisher webhooks,
            MailRepository mails,
            OrderReminderRepository reminders,
            WinnerMailReportJob winners,
            MailQueryRepository queries,
            RestockNoticeService notices,
            CurrentSettings shop,
            Clock clock,
            MailRetention retention,
            MailLockRepository locks) {
        super(Topics.ORDER_OUTCOMES, "mail", retention);
        this.webhooks = webhooks;
        this.mails = mails;
        this.reminders = reminders;
        this.winners = winners;
        this.queries = queries;
        this.notices = notices;
        this.shop = shop;
        this.clock = clock;
        this.locks = locks;
    }

    /// Every paid order has this outcome, which causes neither an email nor a webhook.
    @Override
    public boolean listensFor(Class<? extends Message> type) {
        return type != OrderOutcome.OrderStockCommitted.class;
    }

    /// Webhooks share this consumer, because one of their own would cost each order CPU time.
    @Override
    public List<Outgoing> onPoll(List<Received<OrderOutcome>> poll) {
        locks.lockOrders(poll.stream().map(it -> it.message().orderId()));
        webhooks.storeOutcomes(poll);
        return super.onPoll(poll);
    }

    @Override
    protected void handle(List<OrderOutcome> outcomes) {
        var deadlines = missedDeadlines(outcomes);
        List<Mail> wanted = new ArrayList<>();
        Map<MailId, OrderCanceled> outOfStock = new HashMap<>();
        Map<MailId, OrderId> paymentRequests = new HashMap<>();
        Set<String> settled = new HashSet<>();
        for (var outcome : outcomes) {
            var content = OutcomeMailFactory.contentOf(outcome, deadlines.get(outcome.orderId()));
            if (content == null) {
                continue;
            }
            var mail =
                    mail(
                            outcome,
                            content instanceof OrderMail.PaymentRequest it
                                    ? it.writtenAt(clock.instant())
                                    : content,
                            scheduleOf(outcome));
            wanted.add(mail);
            if (outcome instanceof OrderCompleted completed) {
                paymentRequests.put(mail.id(), completed.orderId());
                reminder(completed).ifPresent(wanted::add);
            } else if (outcome instanceof OrderCanceled canceled
                    && content instanceof OrderMail.OutOfStock) {
                // An order that was out of stock never had a reminder, so its cause need not be
                // settled.
                outOfStock.put(mail.id(), canceled);
            } else if (outcome instanceof OrderCanceled) {
                settled.add(mail.cause());
            }
        }
        var written = mails.write(wanted);
        winners.watch(wanted.stream().filter(it -> written.contains(it.id())).toList());
        outOfStock.keySet().retainAll(written);
        paymentRequests.keySet().retainAll(written);
        // The order of these calls avoids a deadlock: restocks also lock products before
        // subscriptions.
        notices.outOfStock(outOfStock.values());
        notices.ordered(only(OrderCompleted.class, outcomes), Set.copyOf(paymentRequests.values()));
        reminders.settle(settled);
    }

    /// A customer at a checkout gets the payment request only after abandoning it. All other emails
    /// are due at once.
    private Mail.@Nullable Schedule scheduleOf(OrderOutcome outcome) {
        return outcome instanceof OrderCompleted it && isAtCheckout(it)
                ? Mail.Schedule.afterCheckout(clock.instant(), it.paymentDueAt())
                : null;
    }

    /// In a short payment window, the delayed payment request is the only reminder.
    private Optional<Mail> reminder(OrderCompleted order) {
        if (isAtCheckout(order) && !hasLongWindow(order)) {
            return Optional.empty();
        }
        return Mail.Schedule.ofPaymentReminder(
                        order.paymentDueAt(), shop.get().zone(), clock.instant())
                .map(schedule -> mail(order, OutcomeMailFactory.reminderOf(order), schedule));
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
    /// same poll or from the mail that told the customer.
    private Map<OrderId, Instant> missedDeadlines(List<OrderOutcome> outcomes) {
        // If an overdue order has no mail with a pick-up deadline, the shop was too late and not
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

    private Mail mail(OrderOutcome outcome, MailContent content, Mail.@Nullable Schedule schedule) {
        return new Mail(
                mails.newId(),
                outcome.orderId().toString(),
                new Mail.Source("order-orchestrator", outcome.version()),
                new Addressee.Customer(outcome.customerId()),
                content,
                schedule);
    }
}
