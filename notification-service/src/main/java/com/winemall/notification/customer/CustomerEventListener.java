package com.winemall.notification.customer;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.AccountState;
import com.winemall.contracts.user.UserEvent;
import com.winemall.notification.content.AccountEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailLockRepository;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.EmailRetention;
import com.winemall.notification.webhook.CustomerWebhookPublisher;
import com.winemall.settings.language.Languages;
import com.winemall.starter.messaging.BatchListener;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Keeps the read model of customers, confirms their decisions about marketing and the deletion of
/// their accounts, and writes an email to new VIPs.
@Component
class CustomerEventListener extends BatchListener<UserEvent> {

    /// Article 62-2 of the decree to Korea's Network Act allows this long to confirm a decision.
    private static final Duration CONFIRMED_WITHIN = Duration.ofDays(14);

    private final EmailRepository emails;
    private final EmailRetention retention;
    private final EmailLockRepository locks;
    private final CustomerWebhookPublisher webhooks;
    private final CustomerReadModelUpdater readModel;

    CustomerEventListener(
            EmailRepository emails,
            EmailRetention retention,
            EmailLockRepository locks,
            CustomerWebhookPublisher webhooks,
            CustomerReadModelUpdater readModel) {
        super(Topics.USER_EVENTS, "customer");
        this.emails = emails;
        this.retention = retention;
        this.locks = locks;
        this.webhooks = webhooks;
        this.readModel = readModel;
    }

    @Override
    protected void handle(List<UserEvent> events) {
        var deletions = only(UserEvent.CustomerDeleted.class, events);
        if (deletions.isEmpty()) {
            locks.lock(EmailLockRepository.Group.CUSTOMERS);
        } else {
            locks.lockAll();
            webhooks.store(deletions);
        }
        readModel.update(events);
        emails.enqueue(events.stream().flatMap(this::emails).toList());
    }

    private Stream<Email> emails(UserEvent event) {
        return switch (event) {
            case UserEvent.CustomerBecameVip it when !retention.retainsEmailsOf(it.at()) ->
                    Stream.empty();
            // The cause is the customer's id, so each customer gets this email once, whichever
            // order made them a VIP.
            case UserEvent.CustomerBecameVip(var id, _, var orderId, _) ->
                    Stream.of(
                            new Email(
                                    emails.newId(),
                                    id.toString(),
                                    null,
                                    new Addressee.Customer(id),
                                    new AccountEmail.BecameVip(orderId)));

            case UserEvent.CustomerRegistered it ->
                    confirmation(it.customerId(), it.accountState(), it.at());
            case UserEvent.CustomerChanged it ->
                    confirmation(it.customerId(), it.accountState(), it.at());
            case UserEvent.GuestEmailCorrected _ -> Stream.empty();
            case UserEvent.CustomerDeleted it -> erasureConfirmation(it);
        };
    }

    /// The cause does not begin with the customer ID. Otherwise a redelivered event would
    /// [delete][EmailRetention#eraseAddresses] this email and send it again.
    private Stream<Email> erasureConfirmation(UserEvent.CustomerDeleted deletion) {
        var contact = deletion.contact();
        if (contact == null
                || !Boolean.TRUE.equals(deletion.sendConfirmation())
                || !retention.retainsEmailsOf(deletion.at())) {
            return Stream.empty();
        }
        return Stream.of(
                new Email(
                        emails.newId(),
                        "erasure/" + deletion.customerId(),
                        null,
                        new Addressee.Address(
                                contact.email(), Languages.closestTo(contact.locale())),
                        new AccountEmail.AccountDeleted(deletion.at())));
    }

    /// Every later event about the customer repeats their decision. The cause makes sure that it is
    /// confirmed once, and an old decision is left out because its email may have been deleted.
    private Stream<Email> confirmation(CustomerId id, AccountState accountState, Instant eventAt) {
        var decision = accountState.marketing();
        if (decision == null
                || decision.imported()
                || !retention.retainsEmailsOf(decision.at())
                || decision.at().plus(CONFIRMED_WITHIN).isBefore(eventAt)) {
            return Stream.empty();
        }
        return Stream.of(
                new Email(
                        emails.newId(),
                        id + "/consent/" + decision.at(),
                        null,
                        new Addressee.Customer(id),
                        decision.agreed()
                                ? new AccountEmail.ConsentGiven(decision.at())
                                : new AccountEmail.ConsentWithdrawn(decision.at())));
    }
}
