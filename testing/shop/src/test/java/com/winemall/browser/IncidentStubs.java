package com.winemall.browser;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.shop.Order;
import com.winemall.shop.Shopper;
import com.winemall.shop.Wine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Shows the console incidents that the tests' shop cannot be made to have, because all tests share
/// its services and its audit has to hold.
final class IncidentStubs {

    static final String FINDING = "/api/audit/findings/018f0000-0000-7000-8000-000000000901";

    private final ConsoleTest test;

    IncidentStubs(ConsoleTest test) {
        this.test = test;
    }

    /// Returns an order that is the only stuck one. In the shop, it is backordered.
    Order stuckOrder(Shopper customer, Wine soldOut) {
        var order = customer.backorder(soldOut);
        test.merchant.afterTest(order::cancel);
        var path = "/api/sagas/" + order.id();
        var saga = test.merchant.read(path);
        markAsStuck(saga);
        test.alter(path, IncidentStubs::markAsStuck);
        test.stubResponse("/api/sagas\\?stuck=true.*", () -> pageOf(List.of(saga)));
        test.alter(
                "/api/sagas/summary",
                summary ->
                        summary.get("open")
                                .forEach(group ->
                                        ((ObjectNode) group)
                                                .put("stuck", isBackordered(group) ? 1 : 0)));
        return order;
    }

    private static void markAsStuck(JsonNode saga) {
        if (isBackordered(saga)) {
            ((ObjectNode) saga)
                    .put("stuckReason", "no reply from product-service to check-stock for 41 s");
        }
    }

    private static boolean isBackordered(JsonNode sagas) {
        return sagas.get("state").asString().equals("AWAIT_STOCK");
    }

    /// Returns the list of two dead letters, to which a test can add.
    List<Map<String, ?>> deadLetters() {
        List<Map<String, ?>> letters = new ArrayList<>();
        letters.add(deadLetter("No became-vip template for language ja", "WAITING"));
        letters.add(deadLetter("No answer from the database in 5 s", "WAITING"));
        test.stubResponse("/api/dead-letters\\?.*", () -> pageOf(letters));
        return letters;
    }

    Map<String, ?> deadLetter(String error, String status) {
        return Map.of(
                "id",
                UUID.nameUUIDFromBytes(error.getBytes(UTF_8)),
                "service",
                "notification-service",
                "topic",
                "order.outcomes",
                "consumer",
                "notification-service",
                "payload",
                "{\"orderId\":\"018f0000-0000-7000-8000-00007f50d1a6\"}",
                "error",
                error,
                "attempts",
                5,
                "at",
                test.shop.now(),
                "status",
                status,
                "actions",
                List.of());
    }

    /// Shows one email as failed, and none as in doubt.
    void failedEmail() {
        var email =
                Map.of(
                        "id", UUID.randomUUID(),
                        "kind", "PAYMENT_REQUEST",
                        "recipient", "seoyeon@example.com",
                        "subject", "Your order 7F50 D1A6",
                        "status", "FAILED",
                        "attempts", 1,
                        "createdAt", test.shop.now(),
                        "lastError", "550 mailbox unavailable");
        test.stubResponse("/api/notifications\\?.*status=FAILED.*", () -> pageOf(List.of(email)));
        test.stubResponse("/api/notifications\\?.*status=IN_DOUBT.*", () -> pageOf(List.of()));
    }

    /// Shows a finding of the audit with two repairs, and a payment that differs.
    void finding() {
        var finding =
                Map.of(
                        "id",
                        FINDING.substring(FINDING.lastIndexOf('/') + 1),
                        "ruleId",
                        "PAID_ORDER_HAS_STOCK",
                        "title",
                        Map.of(
                                "en",
                                "every paid order has its stock",
                                "ko",
                                "결제 완료된 주문마다 출고가 확정되었습니다"),
                        "detail",
                        "018f0000-0000-7000-8000-00007f50d1a6 is PREPARING, its stock released",
                        "status",
                        "OPEN",
                        "foundAt",
                        test.shop.now());
        var repairs =
                JsonMapper.shared()
                        .readTree(
                                """
                                {"unavailable": [], "repairs": [
                                  {"service": "order-orchestrator", "name": "REFUND_LATER_BUYER", "version": "0123456789abcdef",
                                   "title": {"en": "Keep the order and refund the later buyer"},
                                   "steps": [{"text": {"en": "The later order is refunded, and the customer is notified."}, "amount": 450000}]},
                                  {"service": "order-orchestrator", "name": "END_ORDER", "version": "fedcba9876543210",
                                   "title": {"en": "Cancel and refund the order"},
                                   "steps": [{"text": {"en": "The order is cancelled and the customer is notified."}}]}]}
                                """);
        var difference =
                Map.of(
                        "orderId",
                        UUID.randomUUID(),
                        "kind",
                        "MONEY_RETURNED",
                        "amount",
                        450_000,
                        "providerStatus",
                        "RETURNED",
                        "providerAmount",
                        450_000,
                        "acknowledged",
                        false,
                        "foundAt",
                        test.shop.now());
        test.stubResponse("/api/audit/findings\\?.*", () -> pageOf(List.of(finding)));
        test.stubResponse(FINDING + "/acknowledgement", () -> finding);
        test.page.route(
                test.matching(FINDING + "/repairs"),
                route ->
                        ConsoleTest.fulfill(
                                route, route.request().method().equals("GET") ? repairs : finding));
        test.stubResponse("/api/payments/differences\\?.*", () -> pageOf(List.of(difference)));
    }

    static Map<String, ?> pageOf(List<?> rows) {
        var page = Map.of("number", 0, "size", 25, "totalElements", rows.size(), "totalPages", 1);
        return Map.of("content", rows, "page", page);
    }
}
