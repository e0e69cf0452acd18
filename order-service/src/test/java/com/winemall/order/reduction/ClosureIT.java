package com.winemall.order.reduction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.OrderLine;
import com.winemall.order.OrderServiceTest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;

@OrderServiceTest
class ClosureIT {

    private static final String ORDER = TwoWines.lines(new OrderLine(TwoWines.BAROLO, 1));

    private final TwoWines shop;
    private final RestTestClient http;
    private final JdbcClient jdbc;
    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final Instant tomorrow = now.plus(Duration.ofDays(1));

    ClosureIT(@LocalServerPort int port, JdbcClient jdbc) {
        this.shop = new TwoWines(port);
        this.jdbc = jdbc;
        this.http =
                RestTestClient.bindToServer()
                        .baseUrl("http://127.0.0.1:" + port)
                        .defaultHeader("Authorization", "Bearer " + shop.admin)
                        .build();
    }

    @AfterEach
    void open() {
        http.delete().uri("/api/closure").exchange().expectStatus().isNoContent();
        shop.close();
    }

    @Test
    void no_request_leads_to_a_new_order_until_the_shop_is_opened() {
        var event = "/api/events/" + UUID.randomUUID();
        var one = "{\"quantity\":1}";
        close(now, tomorrow).expectStatus().isOk();

        assertThat(
                        List.of(
                                shop.send("/api/orders", shop.token, ORDER, null),
                                shop.send("/api/orders", shop.token, ORDER, "a key"),
                                shop.send(event + "/entries", shop.token, one, null),
                                shop.send(
                                        event + "/wishes/" + UUID.randomUUID() + "/grant",
                                        shop.admin,
                                        one,
                                        null),
                                shop.send(
                                        event + "/allocations/grants",
                                        shop.admin,
                                        "{\"email\":\"a@b.c\",\"quantity\":1}",
                                        null)))
                .allSatisfy(answer -> {
                    assertThat(answer.text("code")).isEqualTo("SHOP_CLOSED");
                    assertThat(answer.text("until")).isEqualTo(tomorrow.toString());
                    assertThat(answer.body().at("/message/ko").asString()).isEqualTo("설 연휴");
                });
        http.put()
                .uri(event + "/wishes/me")
                .contentType(MediaType.APPLICATION_JSON)
                .body(one)
                .exchange()
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("SHOP_CLOSED");

        http.delete().uri("/api/closure").exchange().expectStatus().isNoContent();
        assertThat(shop.send("/api/orders", shop.token, ORDER, "a key").status()).isEqualTo(202);
    }

    @Test
    void running_orders_are_answered_paid_and_refunded() {
        var order = shop.accepted();
        var placed = shop.send("/api/orders", shop.token, ORDER, "lost");
        close(now, tomorrow).expectStatus().isOk();

        assertThat(shop.send("/api/orders", shop.token, ORDER, "lost").text("id"))
                .isEqualTo(placed.text("id"));
        shop.pay(order);
        shop.post(order, "refunds", shop.admin, TwoWines.refundOf(1_000));
        shop.awaitRefunds(order, "REFUNDED");
    }

    @Test
    void a_closure_begins_and_ends_by_itself() {
        close(tomorrow, tomorrow.plusSeconds(60))
                .expectBody()
                .jsonPath("$.closed")
                .isEqualTo(false)
                .jsonPath("$.closure.from")
                .isEqualTo(tomorrow.toString());
        assertThat(shop.send("/api/orders", shop.token, ORDER, null).status()).isEqualTo(202);

        close(now, Instant.now().plusSeconds(3)).expectBody().jsonPath("$.closed").isEqualTo(true);

        await().until(() -> shop.send("/api/orders", shop.token, ORDER, null).status() == 202);
        assertThat(shop.asStaff("/api/closure").body().has("closure")).isFalse();
    }

    @Test
    void a_closure_that_another_instance_has_set_applies_here() {
        jdbc.sql(
                        "insert into shop_closure values (true, now(), now() + interval '1 day', '휴무', 'Away')")
                .update();
        jdbc.sql("notify closure_changed, 'changed'").update();

        await().until(() -> shop.asStaff("/api/closure").body().get("closed").asBoolean());
    }

    @Test
    void a_time_that_cannot_be_meant_is_refused() {
        close(now, now.minusSeconds(1)).expectStatus().isBadRequest();
        close(tomorrow, tomorrow).expectStatus().isBadRequest();
        close(now, now.plus(Duration.ofDays(400))).expectStatus().isBadRequest();

        assertThat(shop.asStaff("/api/closure").body().has("closure")).isFalse();
    }

    private RestTestClient.ResponseSpec close(Instant from, Instant until) {
        var body =
                Map.of(
                        "from",
                        from.toString(),
                        "until",
                        until.toString(),
                        "message",
                        Map.of("ko", "설 연휴", "en", "New Year"));
        return http.put()
                .uri("/api/closure")
                .contentType(MediaType.APPLICATION_JSON)
                .body(body)
                .exchange();
    }
}
