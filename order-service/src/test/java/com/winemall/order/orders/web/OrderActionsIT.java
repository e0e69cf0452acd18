package com.winemall.order.orders.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.orders.core.actions.OrderAction;
import com.winemall.order.sales.InMemoryUserClient;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;

/// Compares the listed actions with the endpoints, whose roles and problem codes the simulations do
/// not see.
@OrderServiceTest
class OrderActionsIT {

    private static final String ADDRESS =
            """
            "address":{"recipient":"Kim","phone":"010-2345-6789","postalCode":"04524","line1":"%s Sejong-daero","country":"KR"}
            """;
    private static final String DELIVERY = "{\"type\":\"DELIVERY\"," + ADDRESS + "}";

    @AutoClose private final Shop shop;

    OrderActionsIT(@LocalServerPort int port, InMemoryUserClient users) {
        this.shop = new Shop(port);
        users.add(shop.customer.id(), "Ada", true);
    }

    @Test
    void a_blocked_action_fails_with_its_reason_and_an_absent_one_is_forbidden() {
        var order = unpaid();
        assertRequestsAgree(order);

        shop.pay(order);
        shop.admin.post(order, "packing").expect(200);
        assertRequestsAgree(order);

        shop.customer.post(order, "withdrawals/all", "{}").expect(201);
        assertRequestsAgree(order);

        shop.admin.post(order, "clearance").expect(204);
        shop.deliver(order);
        assertRequestsAgree(order);
    }

    @Test
    void a_list_has_only_the_actions_that_apply() {
        var order = shop.pay(unpaid());
        var cellar = shop.newStaff("CELLAR");

        var listed = cellar.get("/api/orders?scope=all&q=" + order).at("/content/0/actions");

        assertThat(listed.propertyNames())
                .containsExactlyInAnyOrder(
                        "changeAddress", "postpone", "sendToCellar", "pack", "ship");
        assertThat(listed.get("pack").toString()).isEqualTo("{\"allowed\":true}");
        assertThat(cellar.get(order).at("/actions/deliver").toString())
                .isEqualTo("{\"allowed\":false,\"reason\":\"WRONG_STATUS\"}");
        assertThat(shop.newStaff("ACCOUNTING").get(order).at("/actions")).isEmpty();
    }

    private OrderId unpaid() {
        return shop.accept(
                shop.order(",\"fulfilment\":" + DELIVERY.formatted(1)).orderId(),
                Shop.DISCOUNT,
                3_000);
    }

    private void assertRequestsAgree(OrderId order) {
        for (var caller :
                List.of(
                        shop.customer,
                        shop.newStaff("CELLAR"),
                        shop.newStaff("SUPPORT"),
                        shop.newStaff("ACCOUNTING"))) {
            var actions = caller.get(order).at("/actions");
            for (var action : OrderAction.values()) {
                var listed = actions.path(fieldOf(action));
                if (listed.path("allowed").asBoolean(false) || hasNoRequest(action, caller)) {
                    continue;
                }
                var response = request(action, caller, order);
                var step = "%s of %s".formatted(action, actions);
                if (listed.isMissingNode()) {
                    assertThat(response.status()).as(step).isIn(403, 404);
                } else if (listed.get("reason").asString().equals("NO_EFFECT")) {
                    assertThat(response.status()).as(step).isBetween(200, 204);
                } else {
                    assertThat(response.code()).as(step).isEqualTo(listed.get("reason").asString());
                }
            }
            assertThat(caller.get(order).at("/actions")).isEqualTo(actions);
        }
    }

    /// Customers add wines through another order. This shop has no offline payment method, so no
    /// request to choose one is valid.
    private boolean hasNoRequest(OrderAction action, Client caller) {
        return action == OrderAction.CHOOSE_PAYMENT_METHOD
                || (action == OrderAction.ADD_WINES && caller.equals(shop.customer));
    }

    private static String fieldOf(OrderAction action) {
        return Pattern.compile("_(.)")
                .matcher(action.name().toLowerCase(Locale.ROOT))
                .replaceAll(it -> it.group(1).toUpperCase(Locale.ROOT));
    }

    private static TestResponse request(OrderAction action, Client by, OrderId order) {
        var path = "/api/orders/" + order + "/";
        var later = TestClock.now().plus(Duration.ofDays(30));
        var bottle = "{\"productId\":\"%s\",\"quantity\":1}".formatted(Shop.BAROLO);
        var lines = "{\"lines\":[%s]}".formatted(bottle);
        var entry =
                "{\"id\":\"%s\",\"kind\":\"%%s\",\"means\":\"CASH\",\"amount\":1}"
                        .formatted(UUID.randomUUID());
        return switch (action) {
            case PAY -> by.post(order, "payment-sessions", "{}");
            case CHOOSE_PAYMENT_METHOD ->
                    by.put(path + "payment-method", "{\"method\":\"TRANSFER\"}");
            case EXTEND_PAYMENT -> by.post(order, "payment-extensions");
            case EXTEND_DEADLINE ->
                    by.put(path + "deadline", "{\"until\":\"%s\"}".formatted(later));
            case RECORD_MONEY -> by.post(order, "money-entries", entry.formatted("RECEIVED"));
            case RECORD_REPAYMENT -> by.post(order, "money-entries", entry.formatted("REPAID"));
            case REINSTATE -> by.post(order, "reinstatement", "{}");
            case CHOOSE_FULFILMENT -> by.put(path + "fulfilment", DELIVERY.formatted(2));
            case CHANGE_ADDRESS -> by.put(path + "address", "{" + ADDRESS.formatted(2) + "}");
            case SWITCH_TO_PICKUP -> by.put(path + "delivery-method", "{\"type\":\"PICKUP\"}");
            case SWITCH_TO_DELIVERY -> by.put(path + "delivery-method", DELIVERY.formatted(2));
            case JOIN_BOX -> by.put(path + "box", "{\"orderId\":\"%s\"}".formatted(order));
            case ADD_WINES -> by.post(order, "additions", lines);
            case POSTPONE ->
                    by.put(
                            path + "postponement",
                            "{\"shipNotBefore\":\"%s\"}"
                                    .formatted(LocalDate.ofInstant(later, ZoneOffset.UTC)));
            case RELEASE_HOLD -> by.post(order, "clearance");
            case SEND_TO_CELLAR -> by.post(order, "cellar-claim");
            case PACK -> by.post(order, "packing");
            case UNPACK -> by.delete(path + "packing");
            case SHIP -> by.post(order, "shipment", Shop.PARCEL);
            case UNDO_SHIPMENT -> by.delete(path + "shipment");
            case DELIVER -> by.post(order, "delivery");
            case UNDO_DELIVERY -> by.delete(path + "delivery");
            case MAKE_READY -> by.post(order, "readiness");
            case UNDO_READINESS -> by.delete(path + "readiness");
            case HAND_OVER ->
                    by.post(order, "collection", "{\"withoutCode\":true,\"identityChecked\":true}");
            case CANCEL -> by.post(order, "cancellation");
            case CANCEL_ITEMS -> by.post(order, "cancellation", lines);
            case WITHDRAW -> by.post(order, "withdrawals/all", "{}");
            case REFUND -> by.post(order, "refunds", Shop.refundOf(1_000));
            case REPLACE -> by.post(order, "replacements", lines);
        };
    }
}
