package com.winemall.notification.webhook;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The kinds of events. Their names are part of the API: `ORDER_READY` is sent as `order.ready`.
enum WebhookType {
    ORDER_BACKORDERED(WebhookTopic.ORDERS),
    ORDER_PAYMENT_REQUESTED(WebhookTopic.ORDERS),
    ORDER_UPDATED(WebhookTopic.ORDERS),
    ORDER_READY(WebhookTopic.ORDERS),
    ORDER_COLLECTED(WebhookTopic.ORDERS),
    ORDER_SHIPPED(WebhookTopic.ORDERS),
    ORDER_DELIVERED(WebhookTopic.ORDERS),
    ORDER_CANCELED(WebhookTopic.ORDERS),
    PAYMENT_COMPLETED(WebhookTopic.PAYMENTS),
    PAYMENT_DISPUTED(WebhookTopic.PAYMENTS),
    PAYMENT_CHARGED_BACK(WebhookTopic.PAYMENTS),
    REFUND_COMPLETED(WebhookTopic.REFUNDS),
    REFUND_FAILED(WebhookTopic.REFUNDS),
    STOCK_CHANGED(WebhookTopic.STOCK),
    SALE_CHANGED(WebhookTopic.SALES),
    CUSTOMER_DELETED(WebhookTopic.CUSTOMERS),
    INVOICE_ISSUED(WebhookTopic.INVOICES),
    WEBHOOK_TEST(null);

    /// Absent for the test, which each endpoint can get.
    final @Nullable WebhookTopic topic;

    final String wireName;

    WebhookType(@Nullable WebhookTopic topic) {
        this.topic = topic;
        this.wireName = name().toLowerCase(Locale.ROOT).replaceFirst("_", ".");
    }
}
