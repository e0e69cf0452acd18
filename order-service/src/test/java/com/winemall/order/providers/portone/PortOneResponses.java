package com.winemall.order.providers.portone;

import io.portone.sdk.server.errors.ConfirmPaymentError;
import io.portone.sdk.server.payment.CancelPaymentResponse;
import io.portone.sdk.server.payment.ConfirmedPaymentSummary;
import io.portone.sdk.server.payment.Dispute;
import io.portone.sdk.server.payment.GetAllPaymentEventsByCursorResponse;
import io.portone.sdk.server.payment.Payment;
import io.portone.sdk.server.payment.PaymentCancellation;
import kotlin.Unit;
import kotlinx.serialization.KSerializer;
import kotlinx.serialization.json.Json;
import kotlinx.serialization.json.JsonKt;

/// Responses of PortOne, each read by the types of its official client, `io.portone:server-sdk`
/// 0.24.0, before a test uses it. Those reject a response that lacks a field.
final class PortOneResponses {

    /// As the client does it: where one of several types is nested, its name counts as unknown.
    private static final Json LENIENT =
            JsonKt.Json(
                    Json.Default,
                    json -> {
                        json.setIgnoreUnknownKeys(true);
                        return Unit.INSTANCE;
                    });

    private PortOneResponses() {}

    static String confirmed() {
        return exact(
                ConfirmedPaymentSummary.Companion.serializer(),
                """
                {"pgTxId": "tviva20261220", "paidAt": "2026-12-20T08:00:00Z"}\
                """);
    }

    static String rejectedConfirmation(String type) {
        return exact(
                ConfirmPaymentError.Recognized.Companion.serializer(),
                "{\"type\": \"%s\"}".formatted(type));
    }

    static String declinedByBank() {
        return exact(
                ConfirmPaymentError.Recognized.Companion.serializer(),
                """
                {"type": "PG_PROVIDER", "pgCode": "REJECT_CARD_PAYMENT", "pgMessage": "한도초과"}\
                """);
    }

    static String payment(String status, long total, long cancelled, String cancellations) {
        var json =
                """
                {"status": "%s", "id": "00000000000000000000000000000001",
                 "transactionId": "0193d1b4", "merchantId": "merchant-1", "storeId": "store-1",
                 "channel": {"type": "LIVE", "pgProvider": "TOSSPAYMENTS", "pgMerchantId": "tviva"},
                 "version": "V2", "requestedAt": "2026-12-20T08:00:00Z",
                 "updatedAt": "2026-12-20T08:01:00Z", "statusChangedAt": "2026-12-20T08:01:00Z",
                 "orderName": "Almaviva 2020", "currency": "KRW", "customer": {},
                 "origin": {"platformType": "PC", "ipAddress": "203.0.113.7"},
                 "amount": {"total": %d, "taxFree": 0, "discount": 0, "paid": %d,
                            "cancelled": %d, "cancelledTaxFree": 0}%s}\
                """
                        .formatted(status, total, total, cancelled, details(status, cancellations));
        return checked(Payment.Recognized.Companion.serializer(), json);
    }

    private static String details(String status, String cancellations) {
        return switch (status) {
            case "PAID" ->
                    """
                    , "paidAt": "2026-12-20T08:01:00Z", "pgTxId": "tviva20261220", "disputes": []\
                    """;
            case "PARTIAL_CANCELLED", "CANCELLED" ->
                    """
                    , "pgTxId": "tviva20261220", "cancelledAt": "2026-12-20T09:00:00Z",
                    "cancellations": [%s]\
                    """
                            .formatted(cancellations);
            case "FAILED" ->
                    """
                    , "failedAt": "2026-12-20T08:01:00Z", "failure": {}\
                    """;
            default -> "";
        };
    }

    /// A paid payment.
    static String disputed(String status) {
        var dispute =
                exact(
                        Dispute.Companion.serializer(),
"""
{"status": "%s", "reason": "미배송", "createdAt": "2026-12-21T09:00:00Z"}\
"""
                                .formatted(status));
        return checked(
                Payment.Recognized.Companion.serializer(),
                payment("PAID", 55_000, 0, "")
                        .replace("\"disputes\": []", "\"disputes\": [" + dispute + "]"));
    }

    static String cancellation(String status, String reason, long amount) {
        return exact(
                PaymentCancellation.Recognized.Companion.serializer(),
                """
                {"status": "%s", "id": "cancellation-1", "totalAmount": %d, "taxFreeAmount": 0,
                 "vatAmount": 0, "reason": "%s", "requestedAt": "2026-12-20T09:00:00Z"}\
                """
                        .formatted(status, amount, reason));
    }

    static String cancelled(String cancellation) {
        return checked(
                CancelPaymentResponse.Companion.serializer(),
                "{\"cancellation\": %s}".formatted(cancellation));
    }

    /// @param items of [#event]
    static String events(String... items) {
        return checked(
                GetAllPaymentEventsByCursorResponse.Companion.serializer(),
                "{\"items\": [%s]}".formatted(String.join(",", items)));
    }

    static String event(String type, String paymentId, long total) {
        return """
        {"cursor": "cursor-1", "paymentEvent": {
         "type": "%s", "id": "event-1", "paymentId": "%s", "transactionId": "0193d1b4",
         "merchantId": "merchant-1", "storeId": "store-1",
         "channel": {"type": "LIVE", "pgProvider": "TOSSPAYMENTS", "pgMerchantId": "tviva"},
         "version": "V2", "requestedAt": "2026-12-20T08:00:00Z",
         "createdAt": "2026-12-20T08:01:00Z", "orderName": "Almaviva 2020",
         "currency": "KRW", "customer": {},
                 "origin": {"platformType": "PC", "ipAddress": "203.0.113.7"}, "disputes": [], "eventAmount": %d,
         "totalAmount": {"total": %d, "taxFree": 0, "discount": 0, "paid": %d,
                         "cancelled": 0, "cancelledTaxFree": 0}}}\
        """
                .formatted(type, paymentId, total, total, total);
    }

    /// Reads a request or a response that must not have unknown fields.
    static <T> T read(KSerializer<T> type, String json) {
        return Json.Default.decodeFromString(type, json);
    }

    private static <T> String exact(KSerializer<T> type, String json) {
        read(type, json);
        return json;
    }

    private static <T> String checked(KSerializer<T> type, String json) {
        LENIENT.decodeFromString(type, json);
        return json;
    }
}
