package com.winemall.order.fulfilment;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.audit.AuditRule;
import com.winemall.contracts.OrderId;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.orders.core.actions.ActionRules;
import com.winemall.test.TestClock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;

@OrderServiceTest
class BoxIT {

    private static final String TO_SEOUL =
            """
            ,"fulfilment":{"type":"DELIVERY","address":{
                "recipient":"Kim","phone":"010-2345-6789","postalCode":"04524","line1":"1 Sejong-daero","country":"KR"}}
            """;

    @AutoClose private final Shop shop;

    BoxIT(@LocalServerPort int port) {
        this.shop = new Shop(port);
    }

    @Test
    void an_added_order_pays_no_delivery_and_leaves_with_the_first() {
        var first = shop.pay(unpaid());
        var second = unpaid();

        add(shop.newCustomer(), second, first).expect(404);
        var added = add(shop.customer, second, first).expect(200);
        assertThat(added.number("total")).isEqualTo(Shop.TOTAL);
        assertThat(shop.get(first, "/box").text("/apart/0/id")).isEqualTo(second.toString());
        shop.pay(second);
        assertThat(shop.get(first, "/box").text("/together/0/id")).isEqualTo(second.toString());

        shop.admin.post(first, "shipment", Shop.PARCEL).assertProblem(409, "BOX_NOT_PACKED");
        shop.admin.post(second, "packing").expect(200);
        add(shop.customer, unpaid(), first).assertProblem(409, "BOX_CLOSED");
        shop.deliver(first);
        assertThat(shop.get(second).text("status")).isEqualTo("DELIVERED");

        shop.admin.delete("/api/orders/" + second + "/delivery").expect(200);
        assertThat(shop.get(first).text("status")).isEqualTo("SHIPPING");
        assertThat(shop.brokenChecks())
                .noneMatch(check -> check.contains(AuditRule.BOX_PAYS_ONE_DELIVERY.name()));
    }

    @Test
    void a_box_reports_that_it_is_full_when_it_takes_no_further_order() {
        var first = shop.pay(unpaid());
        for (int count = 1; count < ActionRules.ORDERS_IN_BOX_MAX; count++) {
            assertThat(shop.get(first, "/box").text("/full")).isEqualTo("false");
            var added = unpaid();
            add(shop.customer, added, first).expect(200);
            shop.pay(added);
        }

        assertThat(shop.get(first, "/box").text("/full")).isEqualTo("true");
        assertThat(shop.get(first).text("/actions/addWines/cause")).isEqualTo("BOX_FULL");
        var rejected = add(shop.customer, unpaid(), first);
        rejected.assertProblem(409, "BOX_CLOSED");
        assertThat(rejected.text("cause")).isEqualTo("BOX_FULL");
    }

    @Test
    void a_postponed_box_takes_wines_unless_it_is_still_packed() {
        var first = shop.pay(unpaid());
        var postponement = "/api/orders/" + first + "/postponement";
        var day =
                "{\"shipNotBefore\":\"%s\"}"
                        .formatted(
                                LocalDate.ofInstant(TestClock.now(), ZoneOffset.UTC).plusDays(30));
        shop.admin.post(first, "packing").expect(200);

        var packed = shop.admin.put(postponement, day).expect(200);
        assertThat(packed.text("/actions/addWines/reason")).isEqualTo("BOX_CLOSED");
        assertThat(packed.text("/actions/addWines/cause")).isEqualTo("IN_CELLAR");

        var unpacked = shop.admin.delete("/api/orders/" + first + "/packing").expect(200);
        assertThat(unpacked.text("hold")).isEqualTo("POSTPONED");
        assertThat(unpacked.text("/actions/addWines/allowed")).isEqualTo("true");
        var second = unpaid();
        add(shop.customer, second, first).expect(200);
        assertThat(shop.admin.get(second).text("/actions/addWines/allowed")).isEqualTo("true");
    }

    @Test
    void two_letters_that_are_no_country_are_rejected() {
        shop.order(TO_SEOUL.replace("KR", "ZZ")).assertProblem(409, "COUNTRY_NOT_SERVED");
    }

    private OrderId unpaid() {
        return shop.accept(shop.order(TO_SEOUL).orderId(), Shop.DISCOUNT, 3_000);
    }

    private static TestResponse add(Client by, OrderId order, OrderId to) {
        return by.put("/api/orders/" + order + "/box", "{\"orderId\":\"%s\"}".formatted(to));
    }
}
