package com.winemall.order.invoices;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.InvoiceKind;
import com.winemall.order.invoices.document.Invoice;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An invoice or credit note. Amounts are positive in both.
///
/// @param id the document ID
/// @param number the document number
/// @param kind the document type
/// @param reason why the document was issued
/// @param corrects the number of the invoice that this document corrects or replaces
/// @param orderId the order ID
/// @param customerId the customer ID
/// @param buyer the company or person billed; absent after erasure
/// @param date the issue date, in the shop's time zone
/// @param issuedAt when the document was issued
/// @param total the total including VAT, in minor units of the shop's currency
/// @param vat the VAT amount, in minor units of the shop's currency
/// @param test whether the document is for a test payment
/// @param missingLetters the characters missing from the PDF font, which print as boxes
/// @param erased whether the content and PDF were erased. This happens after the retention period
///   if the customer deleted their account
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
