package com.winemall.shop.journeys;

import static com.winemall.shop.Stock.available;
import static com.winemall.shop.Wine.PRICE;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.shop.Order;
import com.winemall.shop.Wine;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Handing over and refunding")
class AfterPayingIT extends Journey {

    private static final Map<String, ?> ADDRESS =
            Map.of(
                    "recipient", "Jane Roe",
                    "phone", "010-0000-0000",
                    "postalCode", "04524",
                    "line1", "110 Sejong-daero, Jung-gu, Seoul");

    @Test
    void a_customer_collects_the_wine_in_the_store_with_a_code_that_works_once() {
        var order = shop.newShopper().buy(merchant.addWine(1), 1);

        merchant.post(order.path() + "/readiness", Map.of());
        order.customer().awaitEmails("ORDER_READY");
        var collection = Map.of("code", order.read().get("pickupCode"), "identityChecked", true);
        merchant.post(order.path() + "/collection", collection);

        assertThat(order.status()).isEqualTo("COLLECTED");
        var again = merchant.login().post(order.path() + "/collection", collection);
        assertThat(outcomeOf(again)).isEqualTo("WRONG_STATUS");
    }

    @Test
    void a_customer_cancels_a_paid_order_and_gets_a_full_refund() {
        var wine = merchant.addWine(2);
        var order = shop.newShopper().buy(wine, 2);

        order.cancel();

        order.awaitStatus("CANCELLED").awaitReason("CUSTOMER_REQUEST");
        merchant.awaitStock(wine, available(2));
        awaitRefund(2 * PRICE);
    }

    @Test
    void staff_refund_one_broken_bottle_of_three_and_the_order_goes_on() {
        var wine = merchant.addWine(3);
        var order = shop.newShopper().buy(wine, 3);

        var refund = Map.of("lines", List.of(wine.line(1)), "reason", "Broken", "restock", false);
        merchant.post(order.path() + "/refunds", refund);

        awaitRefund(PRICE);
        order.customer().awaitEmails("ORDER_REFUNDED");
        assertThat(order.status()).isEqualTo("PREPARING");
        assertThat(merchant.stockOf(wine)).isEqualTo(available(0));
    }

    @Test
    void a_customer_returns_a_bottle_of_a_parcel_and_is_refunded_when_it_arrives() {
        var wine = merchant.addWine(2);
        var order = delivered(wine, 2);

        var withdrawal =
                order.customer()
                        .login()
                        .post(order.path() + "/withdrawals", wine.line(1))
                        .expect(201);
        order.customer().awaitEmails("WITHDRAWAL_CONFIRMED");
        assertThat(refunded()).isZero();
        var id = withdrawal.body().get("id").asString();
        merchant.post("/api/withdrawals/" + id + "/receipt", Map.of("restock", true));

        awaitRefund(PRICE);
        merchant.awaitStock(wine, available(1));
    }

    @Test
    void a_bottle_cannot_be_returned_when_the_time_for_that_is_over() {
        var wine = merchant.addWine(1);
        var order = delivered(wine, 1);
        var login = order.customer().login();
        var until =
                login.get(order.path() + "/withdrawals")
                        .expect(200)
                        .body()
                        .get("lateRequestsUntil");

        shop.advanceClockTo(Instant.parse(until.asString()));

        var rejection = login.post(order.path() + "/withdrawals", wine.line(1));
        assertThat(outcomeOf(rejection)).isEqualTo("NOT_WITHDRAWABLE");
    }

    private Order delivered(Wine wine, int bottles) {
        var delivery = Map.of("fulfilment", Map.of("type", "DELIVERY", "address", ADDRESS));
        var order = shop.newShopper().order(wine, bottles, delivery).pay();
        merchant.post(
                order.path() + "/shipment",
                Map.of("carrier", "CJ", "trackingNumber", "600000000001"));
        order.customer().awaitEmails("ORDER_SHIPPED");
        merchant.post(order.path() + "/delivery", Map.of());
        return order.awaitStatus("DELIVERED");
    }
}
