package com.winemall.starter.clients.api;

import com.winemall.starter.clients.ReadTimeout;
import java.util.UUID;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;

/// order-service hands out the file that is attached to the mail about an invoice or a credit note.
@ReadTimeout(seconds = 4)
public interface InvoiceLookupApi {

    /// Returns the stored PDF. Answers 404 if there is no such document.
    @GetExchange("/lookups/invoices/{id}/pdf")
    byte[] pdf(@PathVariable UUID id);
}
