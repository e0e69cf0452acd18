package com.winemall.local.scale;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/// An order for one bottle each of several wines, and the messages that it causes. They are written
/// as JSON, so that the benchmark can also run the jars of another checkout.
record SampleOrder(UUID id, UUID customer, List<UUID> wines) {

    static final long PRICE = 39_000;

    /// No order expires during the benchmark.
    private static final Duration WINDOW = Duration.ofHours(1);

    String orderPlaced() {
        return """
        {"orderId":"%s","version":1,"customerId":"%s","lines":%s,"whenOutOfStock":"CANCEL",
        "paymentWindow":"%4$s","unattendedPaymentWindow":"%4$s","waitUntil":"%5$s",
        "placedAt":"%6$s","zone":"Asia/Seoul"}
        """
                .formatted(id, customer, lines(""), WINDOW, deadline(), Instant.now());
    }

    String reserveStock() {
        return """
        {"commandId":"%1$s/check-stock/forward","orderId":"%1$s","customerId":"%2$s",
        "lines":%3$s,"whenOutOfStock":"CANCEL","waitUntil":"%4$s"}
        """
                .formatted(id, customer, lines(""), deadline());
    }

    String stockReserved() {
        return """
        {"commandId":"%1$s/check-stock/forward","orderId":"%1$s","lines":%2$s,
        "fromBackorder":false}
        """
                .formatted(id, pricedLines());
    }

    String orderCompleted() {
        return """
        {"orderId":"%s","version":2,"customerId":"%s","lines":%s,"subtotal":%4$s,
        "discount":0,"total":%4$s,"reservedAfterWait":false,"paymentDueAt":"%5$s"}
        """
                .formatted(id, customer, pricedLines(), total(), deadline());
    }

    String orderPaid() {
        return """
        {"orderId":"%s","version":5,"customerId":"%s","units":%s,"total":%s,"paidAt":"%s",
        "purchase":{"lines":%s,"discount":0,"withdrawalDays":7,"toAddress":true,
        "deliveryAddress":"1 Sejong-daero, Seoul"}}
        """
                .formatted(id, customer, wines.size(), total(), Instant.now(), pricedLines());
    }

    /// The lines as order-service stores them before the saga has priced them.
    String storedLines() {
        return lines(
                ",\"unitPrice\":0,\"discount\":0,\"writtenOff\":0,\"goodwill\":0,\"saving\":0");
    }

    private String pricedLines() {
        return lines(",\"title\":{\"en\":\"Bench\"},\"unitPrice\":" + PRICE);
    }

    private String lines(String moreFields) {
        return wines.stream()
                .map(wine -> "{\"productId\":\"" + wine + "\",\"quantity\":1" + moreFields + "}")
                .collect(joining(",", "[", "]"));
    }

    private long total() {
        return PRICE * wines.size();
    }

    private static Instant deadline() {
        return Instant.now().plus(WINDOW);
    }
}
