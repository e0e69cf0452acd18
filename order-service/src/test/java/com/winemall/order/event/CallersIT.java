package com.winemall.order.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Topics;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.member.Members.Member;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;

/// What staff read and do when a customer calls.
@OrderServiceTest
class CallersIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final RestClient http;
    private final KnownMembers members;
    private final JdbcClient jdbc;
    private final Warehouse warehouse = new Warehouse();
    private final TestTopic<OrderEvent> orders = TestTopic.open(Topics.ORDER_EVENTS);
    private final ProductId wine = new ProductId(UUID.randomUUID());
    private final CustomerId clerk = new CustomerId(UUID.randomUUID());
    private final String support = TestTokens.staff(clerk, "SUPPORT");
    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));
    private final Member kim;
    private final Member lee;

    CallersIT(@LocalServerPort int port, KnownMembers members, JdbcClient jdbc) {
        this.members = members;
        this.jdbc = jdbc;
        http =
                RestClient.builder()
                        .baseUrl("http://127.0.0.1:" + port)
                        .defaultStatusHandler(_ -> true, (_, _) -> {})
                        .build();
        warehouse.has(wine, 100);
        kim = members.add("Kim", true);
        lee = members.add("Lee", true);
    }

    @AfterEach
    void close() {
        warehouse.close();
        orders.close();
    }

    @Test
    void an_order_by_staff_is_the_customers_and_has_a_day_to_be_paid() {
        var key = UUID.randomUUID().toString();

        var placed = orderFor(kim, lines(2, ""), key);
        var repeated = orderFor(kim, lines(2, ""), key);

        assertThat(repeated).isEqualTo(placed);
        var event =
                (OrderPlaced)
                        orders.await(
                                it -> it.orderId().toString().equals(placed.path("id").asString()));
        assertThat(event.customerId()).isEqualTo(kim.id());
        assertThat(event.paymentWindow()).isEqualTo(Duration.ofHours(24));
        var own = get("/api/orders", token(kim)).path("content");
        assertThat(own).hasSize(1);
        assertThat(own.get(0).path("placedBy").asString()).isEqualTo("Tester");
        assertThat(own.get(0).has("termsVersion")).isFalse();
        assertThat(
                        jdbc.sql("select placed_by from customer_order where customer_id = ?")
                                .param(kim.id().value())
                                .query(UUID.class)
                                .list())
                .containsExactly(clerk.value());
        assertThat(get(of(kim, "/orders"), support).findValuesAsString("id"))
                .containsExactly(placed.path("id").asString());
        assertThat(code(orderFor(lee, lines(2, ""), key))).isEqualTo("IDEMPOTENCY_KEY_REUSED");
    }

    @Test
    void staff_cannot_order_what_the_customer_could_not_nor_accept_the_terms() {
        var stranger = new Member(new CustomerId(UUID.randomUUID()), "", "", true, true);

        assertThat(code(orderFor(stranger, lines(1, ""), "1"))).isEqualTo("CUSTOMER_NOT_FOUND");
        assertThat(code(orderFor(members.add("Park", false), lines(1, ""), "2")))
                .isEqualTo("EMAIL_NOT_CONFIRMED");
        assertThat(code(orderFor(kim, lines(13, ",\"whenOutOfStock\":\"RESERVE\""), "3")))
                .isEqualTo("RESERVATION_LIMIT_REACHED");
        assertThat(
                        orderFor(kim, lines(1, ",\"termsVersion\":\"1\""), "4")
                                .findValuesAsString("field"))
                .containsExactly("termsVersion");
        assertThat(code(post(of(kim, "/orders"), lines(1, ""), token(lee)))).isEqualTo("FORBIDDEN");
        assertThat(get(of(kim, "/orders"), support).path("content")).isEmpty();
    }

    @Test
    void a_customer_is_found_by_the_phone_or_the_recipient_of_a_delivery_until_leaving() {
        var delivery =
                """
                ,"fulfilment":{"type":"DELIVERY","address":{"recipient":"Choi Ha-eun",
                 "phone":"010-7391-4826","postalCode":"04524","line1":"1 Sejong-daero"}}
                """;
        post("/api/orders", lines(1, delivery), token(kim));
        post("/api/orders", lines(2, delivery), token(kim));

        assertThat(List.of("01073914826", "+82 10 7391 4826", "4826", "choi ha-EUN"))
                .allSatisfy(words -> assertThat(found(words)).containsExactly(kim.email()));
        assertThat(found("010-7391-4827")).isEmpty();

        jdbc.sql("insert into former_customer values (?, now())").param(kim.id().value()).update();
        assertThat(found("4826")).isEmpty();
    }

    @Test
    void a_release_tells_who_got_the_bottle_who_came_too_late_and_who_did_not_come() {
        var release = opened("");
        var order = enter(release, kim).path("orderId").asString();
        send(
                HttpMethod.PUT,
                "/api/events/" + release + "/wishes/me",
                "{\"quantity\":2}",
                token(kim),
                "1");
        enter(release, lee);
        close(release);

        var late =
                await().atMost(TIMEOUT)
                        .until(() -> part(lee, release).path("attempts"), it -> !it.isEmpty())
                        .get(0);
        assertThat(late.path("result").asString()).isEqualTo("SOLD_OUT");
        assertThat(Instant.parse(late.path("lastSoldAt").asString()))
                .isBefore(Instant.parse(late.path("at").asString()));
        var first = part(kim, release);
        assertThat(first.path("orders").findValuesAsString("id")).containsExactly(order);
        assertThat(first.path("attempts")).isEmpty();
        assertThat(first.path("wished").asInt()).isEqualTo(2);
        var absent = part(members.add("Park", true), release);
        assertThat(absent.path("attempts")).isEmpty();
        assertThat(absent.path("orders")).isEmpty();
    }

    @Test
    void a_queue_tells_the_place_and_who_left_it_from_who_was_not_served() {
        var release = opened(",\"waitingLine\":true");
        var park = members.add("Park", true);
        var choi = members.add("Choi", true);
        List.of(kim, lee, park, choi).forEach(customer -> enter(release, customer));
        assertThat(attempt(choi, release)).isEqualTo("WAITING 3");

        send(HttpMethod.DELETE, "/api/events/" + release + "/entries/me", "{}", token(lee), "1");
        close(release);

        await().atMost(TIMEOUT).until(() -> attempt(choi, release), "NOT_SERVED 2"::equals);
        assertThat(attempt(park, release)).isEqualTo("NOT_SERVED 1");
        assertThat(attempt(lee, release)).isEqualTo("LEFT 0");
    }

    @Test
    void an_allocation_tells_the_share_and_that_it_was_declined() {
        var allocation = planned(",\"kind\":\"ALLOCATION\"");
        var path = "/api/events/" + allocation;
        await().atMost(TIMEOUT)
                .until(() ->
                        !get("/api/allocations/" + allocation, admin)
                                .path("status")
                                .asString()
                                .equals("ALLOTTING"));
        send(
                HttpMethod.PUT,
                path + "/allocations",
                "[{\"email\":\"%s\",\"quantity\":1}]".formatted(kim.email()),
                admin,
                "1");
        await().atMost(TIMEOUT).until(() -> !get("/api/allocations/me", token(kim)).isEmpty());

        send(HttpMethod.DELETE, path + "/entries/me", "{}", token(kim), "1");

        assertThat(part(kim, allocation).path("share"))
                .hasToString("{\"quantity\":1,\"declined\":true,\"removed\":false}");
        assertThat(get(of(lee, "/events"), support).findValuesAsString("eventId"))
                .doesNotContain(allocation);
        close(allocation);
    }

    /// Of one bottle.
    private String planned(String more) {
        var body =
                """
                {"name":"Noon","productId":"%s","quantity":1,"startsAt":"%s","endsAt":"%s"%s}
                """
                        .formatted(wine, Instant.now(), Instant.now().plusSeconds(7200), more);
        return post("/api/events", body, admin).get("id").asString();
    }

    private String opened(String more) {
        var release = planned(more);
        assertThat(post("/api/events/" + release + "/open", "{}", admin).path("status").asString())
                .isEqualTo("OPEN");
        return release;
    }

    private void close(String event) {
        post("/api/events/" + event + "/close", "{}", admin);
    }

    private JsonNode enter(String release, Member customer) {
        return post("/api/events/" + release + "/entries", "{}", token(customer));
    }

    private JsonNode part(Member customer, String event) {
        return get(of(customer, "/events"), support)
                .valueStream()
                .filter(it -> it.path("eventId").asString().equals(event))
                .findAny()
                .orElseThrow();
    }

    private String attempt(Member customer, String release) {
        var attempts = part(customer, release).path("attempts");
        assertThat(attempts).hasSize(1);
        return attempts.get(0).path("result").asString()
                + " "
                + attempts.get(0).path("position").asInt(0);
    }

    private List<String> found(String words) {
        return http.get()
                .uri("/api/customers?q={q}", words)
                .header("Authorization", "Bearer " + support)
                .retrieve()
                .requiredBody(JsonNode.class)
                .findValuesAsString("email");
    }

    private String lines(int bottles, String more) {
        return "{\"lines\":[{\"productId\":\"%s\",\"quantity\":%d}]%s}"
                .formatted(wine, bottles, more);
    }

    private JsonNode orderFor(Member customer, String body, String key) {
        return send(HttpMethod.POST, of(customer, "/orders"), body, support, key);
    }

    private static String of(Member customer, String path) {
        return "/api/customers/" + customer.id() + path;
    }

    private static String token(Member customer) {
        return TestTokens.customer(customer.id());
    }

    private static String code(JsonNode problem) {
        return problem.path("code").asString("");
    }

    private JsonNode get(String path, String token) {
        return http.get()
                .uri(path)
                .header("Authorization", "Bearer " + token)
                .retrieve()
                .requiredBody(JsonNode.class);
    }

    private JsonNode post(String path, String body, String token) {
        return send(HttpMethod.POST, path, body, token, UUID.randomUUID().toString());
    }

    private JsonNode send(HttpMethod method, String path, String body, String token, String key) {
        return http.method(method)
                .uri(path)
                .header("Authorization", "Bearer " + token)
                .header("Idempotency-Key", key)
                .contentType(MediaType.APPLICATION_JSON)
                .body(body)
                .retrieve()
                .body(JsonNode.class);
    }
}
