package com.winemall.contracts.order;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An invoice or a credit note was issued, and order-service has stored its PDF.
///
/// @param number the invoice or credit note number, as printed
/// @param total the total including VAT, in minor units; positive for credit notes too
/// @param corrects the number of the invoice that it corrects or replaces; otherwise absent
public record InvoiceIssued(
        UUID invoiceId,
        String number,
        InvoiceKind kind,
        OrderId orderId,
        CustomerId customerId,
        long total,
        @Nullable String corrects,
        Instant issuedAt)
        implements Message {
    @Override
    public String key() {
        return orderId.toString();
    }
}
