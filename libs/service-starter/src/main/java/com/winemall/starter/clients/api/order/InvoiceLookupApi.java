package com.winemall.starter.clients.api.order;

import com.winemall.starter.clients.ReadTimeout;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;

/// Internal order-service API that serves invoice and credit note PDFs for email attachments.
@ReadTimeout(seconds = 4)
public interface InvoiceLookupApi {

    /// Returns the stored PDF. Responds with 404 if there is no such document.
    @GetExchange("/lookups/invoices/{id}/pdf")
    byte[] pdf(@PathVariable UUID id);
}
