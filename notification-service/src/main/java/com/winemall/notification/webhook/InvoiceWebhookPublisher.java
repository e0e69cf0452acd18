package com.winemall.notification.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.contracts.order.InvoiceIssued;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Notifies integrations of invoices and credit notes, so that they can fetch them.
@Component
public class InvoiceWebhookPublisher {

    private final WebhookDeliveryRepository deliveries;

    InvoiceWebhookPublisher(WebhookDeliveryRepository deliveries) {
        this.deliveries = deliveries;
    }

    /// Call it in the transaction of the poll. A message that arrives again adds nothing.
    public void store(List<InvoiceIssued> invoices) {
        deliveries.store(invoices.stream().map(InvoiceWebhookPublisher::of).toList());
    }

    private static WebhookEvent of(InvoiceIssued invoice) {
        var type = WebhookType.INVOICE_ISSUED;
        return new WebhookEvent(
                UUID.nameUUIDFromBytes((type + "/" + invoice.invoiceId()).getBytes(UTF_8)),
                type,
                invoice.issuedAt(),
                new WebhookEvent.AboutInvoice(
                        invoice.invoiceId(),
                        invoice.number(),
                        invoice.kind(),
                        invoice.orderId().value(),
                        invoice.orderId().number(),
                        invoice.total(),
                        invoice.corrects()));
    }
}
