package com.winemall.notification.webhook;

/// A group of events to which an endpoint subscribes.
enum WebhookTopic {
    ORDERS,
    PAYMENTS,
    REFUNDS,
    STOCK,
    SALES,
    CUSTOMERS,
    INVOICES
}
