package com.winemall.notification.webhook;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.order.InvoiceKind;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An event that is sent to endpoints. It has ids and numbers, and nothing about a person, so a
/// deleted account leaves nothing behind in it.
///
/// @param id the event ID, sent as `webhook-id` and used for deduplication
/// @param subject the payload, sent as `data`
record WebhookEvent(UUID id, WebhookType type, Instant at, Record subject) {

    /// The payload of an order event.
    ///
    /// @param orderId the order ID
    /// @param orderNumber the order number shown to the customer
    /// @param reason the cancellation reason; present only for a cancellation
    record AboutOrder(UUID orderId, String orderNumber, @Nullable CancelReason reason) {}

    /// The payload of a payment or refund event.
    ///
    /// @param orderId the order ID
    /// @param orderNumber the order number shown to the customer
    /// @param amount the payment or refund amount, in minor units of the shop's currency
    record AboutMoney(UUID orderId, String orderNumber, long amount) {}

    /// The payload of an invoice event.
    ///
    /// @param invoiceId the document ID
    /// @param number the invoice or credit note number
    /// @param kind the document type
    /// @param orderId the order ID
    /// @param orderNumber the order number shown to the customer
    /// @param amount the total including VAT, in minor units of the shop's currency; also positive
    ///   for a credit note
    /// @param corrects the number of the invoice that this document corrects or replaces
    record AboutInvoice(
            UUID invoiceId,
            String number,
            InvoiceKind kind,
            UUID orderId,
            String orderNumber,
            long amount,
            @Nullable String corrects) {}

    /// The payload of a customer event.
    ///
    /// @param customerId the customer ID
    record AboutCustomer(UUID customerId) {}

    /// The payload of a test event.
    ///
    /// @param webhookId the ID of the webhook endpoint under test
    record AboutTest(UUID webhookId) {}
}
