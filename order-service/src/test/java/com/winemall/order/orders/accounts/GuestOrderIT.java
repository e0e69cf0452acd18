package com.winemall.order.orders.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.topic.Topics;
import com.winemall.contracts.user.UserEvent;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.sales.InMemoryUserClient;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;

@OrderServiceTest
class GuestOrderIT {

    private static final String ADDRESS =
            """
            "address":{"recipient":"Kim","phone":"010-2345-6789","postalCode":"04524","line1":"%s","country":"KR"}
            """;
    private static final String STREET = "/fulfilment/address/line1";

    @AutoClose private final Shop shop;
    private final Client member;
    private final OrderId order;

    GuestOrderIT(@LocalServerPort int port, InMemoryUserClient users) {
        this.shop = new Shop(port);
        this.member = shop.newCustomer();
        users.setGuests(member.id(), shop.customer.id());
        var delivery =
                ",\"fulfilment\":{\"type\":\"DELIVERY\",%s}"
                        .formatted(ADDRESS.formatted("Guest Street"));
        this.order = shop.pay(shop.accept(shop.order(delivery).expect(202).orderId()));
    }

    @Test
    void a_corrected_address_brings_back_an_order_that_a_member_has_claimed_and_redirected() {
        claim(member);
        assertThat(redirect(member).text("hold")).isEqualTo("REDIRECTED");
        shop.admin.post(order, "shipment", Shop.PARCEL).assertProblem(409, "ORDER_ON_HOLD");
        assertThat(shop.admin.get(path()).text("/guestFulfilment/address/line1"))
                .isEqualTo("Guest Street");
        assertThat(
                        shop.visitor
                                .asService()
                                .post(
                                        "/lookups/customers-with-orders",
                                        "[\"" + shop.customer.id() + "\"]")
                                .content())
                .contains(shop.customer.id().toString());

        try (TestTopic<UserEvent> users = TestTopic.open(Topics.USER_EVENTS)) {
            users.send(
                    new UserEvent.GuestEmailCorrected(
                            shop.customer.id(), 2, "hash", TestClock.now().plusMillis(1)));
        }

        assertThat(shop.saga.await(order, OrderEvent.OrderEmailCorrected.class).customerId())
                .isEqualTo(shop.customer.id());
        var returned = shop.customer.get(path()).expect(200);
        assertThat(returned.text(STREET)).isEqualTo("Guest Street");
        assertThat(returned.has("hold")).isFalse();
        member.get(path()).expect(404);
    }

    @Test
    void staff_release_a_redirected_order_to_its_new_address() {
        claim(member);
        redirect(member);

        shop.admin.post(order, "clearance", "{}").expect(204);

        assertThat(member.get(path()).has("hold")).isFalse();
        assertThat(member.get(path()).text(STREET)).isEqualTo("Other Street");
    }

    @Test
    void after_a_claim_in_the_paying_browser_any_browser_changes_the_address_without_staff() {
        claim(member.withToken(TestTokens.inBrowserOf(member.id(), shop.customer.id())));

        assertThat(redirect(member).has("hold")).isFalse();
    }

    private void claim(Client by) {
        by.post("/api/guest-orders/" + order + "/claim", "{}").expect(200);
    }

    private TestResponse redirect(Client by) {
        return by.put(path() + "/address", "{" + ADDRESS.formatted("Other Street") + "}")
                .expect(200);
    }

    private String path() {
        return "/api/orders/" + order;
    }
}
