package com.winemall.notification.invoice;

import com.winemall.contracts.order.InvoiceIssued;
import com.winemall.contracts.order.InvoiceKind;
import com.winemall.contracts.topic.Topics;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.email.Addressee;
import com.winemall.notification.email.Email;
import com.winemall.notification.email.EmailListener;
import com.winemall.notification.email.EmailLockRepository;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.EmailRetention;
import com.winemall.notification.email.UnsentEmailRepository;
import com.winemall.notification.webhook.InvoiceWebhookPublisher;
import com.winemall.starter.messaging.PollMode;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Writes an email and a webhook for each invoice and credit note.
@Component
class InvoiceListener extends EmailListener<InvoiceIssued> {

    private final EmailRepository emails;
    private final UnsentEmailRepository unsent;
    private final Clock clock;
    private final InvoiceWebhookPublisher webhooks;
    private final EmailLockRepository locks;

    InvoiceListener(
            EmailRepository emails,
            UnsentEmailRepository unsent,
            Clock clock,
            InvoiceWebhookPublisher webhooks,
            EmailLockRepository locks,
            EmailRetention retention) {
        super(Topics.ORDER_INVOICES, "invoices", retention);
        this.emails = emails;
        this.unsent = unsent;
        this.clock = clock;
        this.webhooks = webhooks;
        this.locks = locks;
    }

    /// An invoice is enclosed only if its confirmation is queued already, so this listener must not
    /// poll more often than the listener of order events.
    @Override
    public PollMode pollMode() {
        return PollMode.BACKGROUND;
    }

    @Override
    protected void handle(List<InvoiceIssued> invoices) {
        locks.lockOrders(invoices.stream().map(InvoiceIssued::orderId));
        webhooks.store(invoices);
        var now = clock.instant();
        var enclosed =
                unsent.encloseInConfirmations(
                        invoices.stream().filter(it -> it.corrects() == null).toList(), now);
        emails.enqueue(
                invoices.stream().map(it -> email(it, scheduleOf(it, enclosed, now))).toList());
        unsent.encloseCreditNotes(
                invoices.stream()
                        .filter(it -> it.kind() == InvoiceKind.CREDIT_NOTE)
                        .map(InvoiceIssued::orderId)
                        .toList(),
                now);
    }

    private static Email.@Nullable Schedule scheduleOf(
            InvoiceIssued invoice, Set<UUID> enclosed, Instant now) {
        if (enclosed.contains(invoice.invoiceId())) {
            return Email.Schedule.asFallback(now);
        }
        return invoice.corrects() == null ? null : Email.Schedule.afterRefundEvent(now);
    }

    /// The cause begins with the order's id, so that staff find the email among those of the order.
    private Email email(InvoiceIssued invoice, Email.@Nullable Schedule schedule) {
        return new Email(
                emails.newId(),
                invoice.orderId() + "/invoice/" + invoice.invoiceId(),
                null,
                new Addressee.Customer(invoice.customerId()),
                new OrderEmail.InvoiceIssued(
                        invoice.orderId(),
                        invoice.number(),
                        invoice.kind() == InvoiceKind.CREDIT_NOTE,
                        new Amount(invoice.total()),
                        invoice.corrects(),
                        invoice.invoiceId()),
                schedule);
    }
}
