package com.winemall.notification.order;

import com.winemall.contracts.Topics;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.notification.mail.Addressee;
import com.winemall.notification.mail.Mail;
import com.winemall.notification.mail.MailSettings;
import com.winemall.notification.mail.Mails;
import com.winemall.settings.Merchant;
import com.winemall.starter.messaging.BatchListener;
import com.winemall.starter.outbox.Rush;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Mails about orders that are paid, sent, collected or refunded, and to the merchant about
/// payments that need a decision.
@Component
class OrderProgressListener extends BatchListener<OrderEvent> {

    private static final String SOURCE = "order-service";

    /// Within this time most winners of a release have gone on to the payment provider.
    private static final Duration CHECKOUT = Duration.ofSeconds(30);

    private final Mails mails;
    private final MailSettings settings;
    private final Merchant merchant;
    private final NewOrderRecipients recipients;
    private final Rush rush;
    private final Clock clock;

    OrderProgressListener(
            Mails mails,
            MailSettings settings,
            Merchant merchant,
            NewOrderRecipients recipients,
            Rush rush,
            Clock clock) {
        super(Topics.ORDER_EVENTS, "orders");
        this.mails = mails;
        this.settings = settings;
        this.merchant = merchant;
        this.recipients = recipients;
        this.rush = rush;
        this.clock = clock;
    }

    @Override
    protected void handle(List<OrderEvent> events) {
        // The winners of a release can pay sooner if no mails are sent meanwhile.
        rush.observe(
                only(OrderEvent.OrderPlaced.class, events).stream()
                        .filter(it -> it.eventId() != null)
                        .count(),
                CHECKOUT);
        mails.settle(
                events.stream()
                        .flatMap(OrderProgressListener::settled)
                        .collect(Collectors.toSet()));
        mails.write(
                Stream.concat(
                                events.stream().flatMap(this::mails),
                                newOrders(only(OrderEvent.OrderPaid.class, events)))
                        .toList());
        mails.extendPayments(only(OrderEvent.PaymentExtended.class, events));
    }

    private static Stream<String> settled(OrderEvent event) {
        if (!OrderMails.endsReminder(event)) {
            return Stream.of();
        }
        var order = event.orderId().toString();
        return event instanceof OrderEvent.OrderCollected
                        || event instanceof OrderEvent.OrderCancelRequested
                ? Stream.of(order, OrderMails.pickupCauseOf(event))
                : Stream.of(order);
    }

    private Stream<Mail> mails(OrderEvent event) {
        var forMerchant = OrderMails.forMerchant(event);
        if (forMerchant != null) {
            var to = new Addressee.Staff(Objects.requireNonNull(merchant.email()));
            return Stream.of(
                    new Mail(
                            mails.newId(),
                            event.orderId() + "/" + event.version(),
                            null,
                            to,
                            forMerchant));
        }
        var progress =
                Optional.ofNullable(OrderMails.mailOf(event))
                        .map(found ->
                                new Mail(
                                        mails.newId(),
                                        OrderMails.causeOf(event),
                                        new Mail.Source(SOURCE, event.version()),
                                        new Addressee.Customer(found.customer()),
                                        found.content()))
                        .stream();
        return event instanceof OrderEvent.OrderReady ready
                ? Stream.concat(progress, reminder(ready))
                : progress;
    }

    private Stream<Mail> newOrders(List<OrderEvent.OrderPaid> paid) {
        return paid.isEmpty()
                ? Stream.empty()
                : recipients.all().stream()
                        .flatMap(to -> paid.stream().map(it -> newOrder(it, to)));
    }

    private Mail newOrder(OrderEvent.OrderPaid paid, String to) {
        return new Mail(
                mails.newId(),
                paid.orderId() + "/" + paid.version(),
                null,
                new Addressee.Staff(to),
                OrderMails.newOrder(paid));
    }

    private Stream<Mail> reminder(OrderEvent.OrderReady ready) {
        return Mail.Schedule.ofReminder(
                ready.collectBy(), settings.pickupReminderLead(), clock.instant())
                .map(schedule ->
                        new Mail(
                                mails.newId(),
                                OrderMails.pickupCauseOf(ready),
                                new Mail.Source(SOURCE, ready.version()),
                                new Addressee.Customer(ready.customerId()),
                                OrderMails.reminderOf(ready),
                                schedule))
                .stream();
    }
}
