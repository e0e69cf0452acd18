package com.winemall.notification.invoice;

import com.winemall.notification.content.EmailKind;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.provider.Attachment;
import com.winemall.notification.sending.AttachmentClient;
import com.winemall.notification.sending.ClaimedEmail;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.clients.api.order.InvoiceLookupApi;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestClientResponseException;
import tools.jackson.databind.json.JsonMapper;

/// Fetches the PDF of an invoice or a credit note from order-service.
@Component
class InvoiceFileClient implements AttachmentClient {

    /// Without this limit, an order-service that hangs could occupy all of the sender's threads,
    /// and other emails would wait.
    static final int REQUESTS_MAX = 8;

    private static final long WAIT_MILLIS_MAX = 500;

    private final ServiceClientFactory clients;
    private final Semaphore permits = new Semaphore(REQUESTS_MAX);

    InvoiceFileClient(ServiceClientFactory clients) {
        this.clients = clients;
    }

    @Override
    public List<Attachment> of(ClaimedEmail email) throws UnavailableException {
        if (email.kind() == EmailKind.ORDER_PAID) {
            var paid = JsonMapper.shared().readValue(email.content(), OrderEmail.OrderPaid.class);
            return attachment(paid.attachedInvoice(), paid.invoiceNumber());
        }
        if (email.kind() == EmailKind.ORDER_REFUNDED) {
            var refund =
                    JsonMapper.shared().readValue(email.content(), OrderEmail.OrderRefunded.class);
            return attachment(refund.attachedInvoice(), refund.invoiceNumber());
        }
        if (email.kind() == EmailKind.INVOICE_ISSUED) {
            var invoice =
                    JsonMapper.shared().readValue(email.content(), OrderEmail.InvoiceIssued.class);
            return attachment(invoice.attachedInvoice(), invoice.number());
        }
        return List.of();
    }

    private List<Attachment> attachment(@Nullable UUID id, @Nullable String number)
            throws UnavailableException {
        if (id == null || number == null) {
            return List.of();
        }
        var name = number.replaceAll("[^A-Za-z0-9_-]+", "-") + ".pdf";
        var pdf = fetch(id);
        return List.of(new Attachment(name, MediaType.APPLICATION_PDF_VALUE, pdf, null));
    }

    private byte[] fetch(UUID id) throws UnavailableException {
        awaitPermit();
        try {
            return clients.withServiceKey(InvoiceLookupApi.class, ShopService.ORDERS).pdf(id);
        } catch (RestClientResponseException e) {
            throw unavailable("order-service responded with " + e.getStatusCode().value());
        } catch (RestClientException e) {
            throw unavailable(
                    "order-service did not respond (%s)"
                            .formatted(e.getMostSpecificCause().getClass().getSimpleName()));
        } finally {
            permits.release();
        }
    }

    private void awaitPermit() throws UnavailableException {
        try {
            if (!permits.tryAcquire(WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
                throw unavailable("order-service is slow");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw unavailable("the service was stopped");
        }
    }

    private static UnavailableException unavailable(String cause) {
        return new UnavailableException("the PDF could not be fetched: " + cause);
    }
}
