package com.winemall.order.invoices;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.InvoiceKind;
import com.winemall.order.invoices.document.Invoice;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An invoice or a credit note. Amounts are in minor units, and are positive in a credit note, too.
///
/// @param corrects the number of the invoice that a credit note corrects, or an invoice replaces
/// @param buyer the company or the person; absent once the document is erased
/// @param total with VAT
/// @param test whether it belongs to a payment in trial mode
/// @param missingLetters those for which the PDF shows a box, because its font lacks them
/// @param erased whether its content and its PDF are gone, which happens after the retention period
///   if its customer has deleted the account
record InvoiceView(
        UUID id,
        String number,
        InvoiceKind kind,
        Invoice.Reason reason,
        @Nullable String corrects,
        OrderId orderId,
        CustomerId customerId,
        @Nullable String buyer,
        LocalDate date,
        Instant issuedAt,
        long total,
        long vat,
        boolean test,
        @Nullable String missingLetters,
        boolean erased) {}
