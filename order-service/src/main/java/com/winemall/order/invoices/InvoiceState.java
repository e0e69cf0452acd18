package com.winemall.order.invoices;

import com.winemall.order.backoffice.statement.Booking;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The stored invoicing state of one order.
///
/// @param bookings the bookings to invoice, oldest first
/// @param issued the oldest first
/// @param address the billing address, or null if none was set
record InvoiceState(
        List<Booking> bookings,
        List<IssuedDocument> issued,
        BillingAddressRepository.@Nullable Stored address) {

    /// Each change costs two numbers and two emails, so a customer has only a few. Staff have any
    /// number.
    private static final int CUSTOMER_CHANGES_MAX = 2;

    private static final int CUSTOMER_CHANGE_DAYS = 30;

    boolean lacksDocuments() {
        return !InvoicedOrder.withoutDocument(bookings, issued).isEmpty()
                || InvoicedOrder.hasNewBuyer(issued, addressChangedAt());
    }

    @Nullable Instant addressChangedAt() {
        return address == null ? null : address.changedAt();
    }

    long booked() {
        return bookings.stream().mapToLong(Booking::amount).sum();
    }

    boolean customerMayChangeAddress(LocalDate today) {
        long changes =
                issued.stream().filter(it -> it.booking() == null && it.isMainInvoice()).count();
        return issued.isEmpty()
                || (changes < CUSTOMER_CHANGES_MAX
                        && !today.isAfter(
                                issued.getFirst().content().date().plusDays(CUSTOMER_CHANGE_DAYS)));
    }
}
