package com.winemall.notification.webhook;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.order.InvoiceKind;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Something that endpoints are told. It has ids and numbers, and nothing about a person, so a
/// deleted account leaves nothing behind in it.
///
/// @param id is sent as `webhook-id`; an event with the same id is stored only once
/// @param subject is sent as `data`
record WebhookEvent(UUID id, WebhookType type, Instant at, Record subject) {

    /// @param reason only for a cancellation
    record AboutOrder(UUID orderId, String orderNumber, @Nullable CancelReason reason) {}

    /// @param amount in the minor unit of the shop's currency
    record AboutMoney(UUID orderId, String orderNumber, long amount) {}

    /// @param amount with VAT, in the minor unit; it is positive for a credit note, too
    /// @param corrects the number of the invoice that this document corrects or replaces
    record AboutInvoice(
            UUID invoiceId,
            String number,
            InvoiceKind kind,
            UUID orderId,
            String orderNumber,
            long amount,
            @Nullable String corrects) {}

    record AboutCustomer(UUID customerId) {}

    record AboutTest(UUID webhookId) {}
}
