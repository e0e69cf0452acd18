package com.winemall.user.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEventOrderPlacedBuilder;
import com.winemall.contracts.topic.Topics;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import com.winemall.user.Api;
import com.winemall.user.UserServiceTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

@UserServiceTest
class GuestOrderListenerIT {

    private final Api api;
    private final JdbcClient jdbc;

    GuestOrderListenerIT(Api api, JdbcClient jdbc) {
        this.api = api;
        this.jdbc = jdbc;
    }

    @Test
    void a_guest_is_listed_from_the_first_order_and_can_always_be_searched_for() {
        var member = api.aUser().id();
        var email = Api.anAddress();
        var visitor = guestWith(email);
        var buyer = guestWith(Api.anAddress());
        assertThat(listed()).contains(member).doesNotContain(visitor, buyer);

        try (TestTopic<OrderEvent> orders = TestTopic.open(Topics.ORDER_EVENTS)) {
            orders.send(orderOf(UUID.randomUUID().toString()));
            orders.send(orderOf(buyer));
        }

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThat(listed()).contains(member, buyer).doesNotContain(visitor));
        assertThat(read("/api/users/search?q=" + email)).contains(visitor);
    }

    private String guestWith(String email) {
        api.post("/api/session/guest", Map.of("email", email, "name", "Guest", "locale", "en"));
        return jdbc.sql("select id from user_account where email = ?")
                .param(email)
                .query(String.class)
                .single();
    }

    private String listed() {
        return read("/api/users/directory/ids?countLimit=1000");
    }

    private String read(String path) {
        return api.get(path, Api.bearer(api.administratorToken())).body();
    }

    private static OrderEvent orderOf(String customer) {
        return OrderEventOrderPlacedBuilder.builder()
                .orderId(new OrderId(UUID.randomUUID()))
                .version(1)
                .customerId(new CustomerId(UUID.fromString(customer)))
                .lines(List.of(new OrderLine(new ProductId(UUID.randomUUID()), 1)))
                .whenOutOfStock(WhenOutOfStock.CANCEL)
                .paymentWindow(Duration.ofMinutes(5))
                .unattendedPaymentWindow(Duration.ofDays(1))
                .waitUntil(TestClock.now())
                .placedAt(TestClock.now())
                .zone("Asia/Seoul")
                .build();
    }
}
