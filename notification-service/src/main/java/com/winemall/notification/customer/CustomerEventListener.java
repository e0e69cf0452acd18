package com.winemall.notification.customer;

import static java.util.Comparator.comparingLong;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Topics;
import com.winemall.contracts.user.UserEvent;
import com.winemall.notification.mail.Addressee;
import com.winemall.notification.mail.Mail;
import com.winemall.notification.mail.MailContent;
import com.winemall.notification.mail.MailRetention;
import com.winemall.notification.mail.Mails;
import com.winemall.notification.restock.RestockSubscriptions;
import com.winemall.starter.messaging.BatchListener;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Copies customers' addresses, and writes a mail to new VIPs.
@Component
class CustomerEventListener extends BatchListener<UserEvent> {

    private final CustomerCopies customers;
    private final RestockSubscriptions subscriptions;
    private final Mails mails;
    private final MailRetention retention;
    private final LinkListener links;

    CustomerEventListener(
            CustomerCopies customers,
            RestockSubscriptions subscriptions,
            Mails mails,
            MailRetention retention,
            LinkListener links) {
        super(Topics.USER_EVENTS, "customer");
        this.customers = customers;
        this.subscriptions = subscriptions;
        this.mails = mails;
        this.retention = retention;
        this.links = links;
    }

    @Override
    protected void handle(List<UserEvent> events) {
        Map<CustomerId, CustomerCopy> newest = new HashMap<>();
        events.stream()
                .flatMap(CustomerCopy::of)
                .forEach(copy ->
                        newest.merge(
                                copy.id(),
                                copy,
                                BinaryOperator.maxBy(comparingLong(CustomerCopy::version))));
        if (!newest.isEmpty()) {
            retention.forgetAddresses(
                    newest.values().stream()
                            .filter(CustomerCopy::hasLeft)
                            .map(CustomerCopy::id)
                            .toList());
            var changed = customers.store(newest.values());
            subscriptions.delete(changed.left());
            mails.release(changed.reachable());
            mails.drop(changed.left());
        }
        mails.write(events.stream().flatMap(this::mails).toList());
    }

    private Stream<Mail> mails(UserEvent event) {
        return switch (event) {
            // The cause is the customer's id, so each customer gets this mail once, whichever order
            // made them a VIP.
            case UserEvent.CustomerBecameVip(var id, _, var orderId, _) ->
                    Stream.of(
                            new Mail(
                                    mails.newId(),
                                    id.toString(),
                                    null,
                                    new Addressee.Customer(id),
                                    new MailContent.BecameVip(orderId)));
            // Only an earlier version of user-service sends link requests to this topic.
            case UserEvent.LinkRequest request -> links.mails(request);
            case UserEvent.CustomerRegistered _,
                    UserEvent.CustomerChanged _,
                    UserEvent.CustomerLeft _ ->
                    Stream.empty();
        };
    }
}
