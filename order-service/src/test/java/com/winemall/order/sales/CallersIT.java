package com.winemall.order.sales;

import static com.winemall.order.sales.SalePlanJson.plan;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.shop.UserClient.User;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/// What staff read and do when a customer calls.
@OrderServiceTest
class CallersIT {

    private final InMemoryUserClient users;
    private final JdbcClient jdbc;
    @AutoClose private final Shop shop;
    @AutoClose private final Merchant merchant;
    private final Client support;
    private final User kim;
    private final User lee;

    CallersIT(@LocalServerPort int port, InMemoryUserClient users, JdbcClient jdbc) {
        this.users = users;
        this.jdbc = jdbc;
        shop = new Shop(port);
        merchant = new Merchant(shop.admin, jdbc);
        support = shop.newStaff("SUPPORT");
        kim = users.add("Kim", true);
        lee = users.add("Lee", true);
    }

    @Test
    void an_order_by_staff_is_the_customers_and_has_a_day_to_be_paid() {
        var key = UUID.randomUUID().toString();

        var placed = orderFor(kim, lines(2, ""), key);
        var repeated = orderFor(kim, lines(2, ""), key);

        assertThat(repeated.body()).isEqualTo(placed.body());
        var event = shop.saga.await(placed.orderId(), OrderPlaced.class);
        assertThat(event.customerId()).isEqualTo(kim.id());
        assertThat(event.paymentWindow()).isEqualTo(Duration.ofHours(24));
        var own = shop.as(kim.id()).get("/api/orders").at("/content");
        assertThat(own).hasSize(1);
        assertThat(own.get(0).path("placedBy").asString()).isEqualTo("Tester");
        assertThat(own.get(0).has("termsVersion")).isFalse();
        assertThat(
                        jdbc.sql("select placed_by from customer_order where customer_id = ?")
                                .param(kim.id().value())
                                .query(UUID.class)
                                .list())
                .containsExactly(support.id().value());
        assertThat(support.get(of(kim, "/orders")).values("id")).containsExactly(placed.text("id"));
        assertThat(orderFor(lee, lines(2, ""), key).code()).isEqualTo("IDEMPOTENCY_KEY_REUSED");
    }

    @Test
    void staff_cannot_order_what_the_customer_could_not_nor_accept_the_terms() {
        var stranger =
                new User(new CustomerId(UUID.randomUUID()), "", "", true, true, null, List.of());

        assertThat(orderFor(stranger, lines(1, ""), "1").code()).isEqualTo("CUSTOMER_NOT_FOUND");
        assertThat(orderFor(users.add("Park", false), lines(1, ""), "2").code())
                .isEqualTo("EMAIL_NOT_CONFIRMED");
        assertThat(orderFor(kim, lines(13, ",\"whenOutOfStock\":\"BACKORDER\""), "3").code())
                .isEqualTo("BACKORDER_LIMIT_REACHED");
        assertThat(orderFor(kim, lines(1, ",\"termsVersion\":\"1\""), "4").values("field"))
                .containsExactly("termsVersion");
        assertThat(shop.as(lee.id()).post(of(kim, "/orders"), lines(1, "")).code())
                .isEqualTo("FORBIDDEN");
        assertThat(support.get(of(kim, "/orders")).at("/content")).isEmpty();
    }

    @Test
    void a_customer_is_found_by_the_phone_or_the_recipient_of_a_delivery_until_leaving() {
        var delivery =
                """
                ,"fulfilment":{"type":"DELIVERY","address":{"recipient":"Choi Ha-eun",
                 "phone":"010-7391-4826","postalCode":"04524","line1":"1 Sejong-daero"}}
                """;
        shop.as(kim.id()).post("/api/orders", lines(1, delivery));
        shop.as(kim.id()).post("/api/orders", lines(2, delivery));

        assertThat(List.of("01073914826", "+82 10 7391 4826", "4826", "choi ha-EUN"))
                .allSatisfy(words -> assertThat(found(words)).containsExactly(kim.email()));
        assertThat(found("010-7391-4827")).isEmpty();

        jdbc.sql("insert into former_customer values (?, now())").param(kim.id().value()).update();
        assertThat(found("4826")).isEmpty();
    }

    @Test
    void a_recipient_and_a_billed_company_are_found_without_their_accents() {
        var delivery =
                """
                ,"fulfilment":{"type":"DELIVERY","address":{"recipient":"Jörg Strauß-Müller",
                 "phone":"010-7391-1111","postalCode":"04524","line1":"1 Sejong-daero"}}
                """;
        shop.as(kim.id()).post("/api/orders", lines(1, delivery)).expect(202);
        var billed = shop.as(lee.id()).post("/api/orders", lines(1, "")).orderId();
        jdbc.sql(
                        "insert into billing_address (order_id, address, changed_at) values (?, ?::jsonb, now())")
                .param(billed.value())
                .param(
                        """
                        {"name":"Lee","company":"Weinstube Döring","line1":"Weg 1","country":"DE"}
                        """)
                .update();

        await().atMost(Duration.ofSeconds(30))
                .until(() ->
                        found("Mueller").contains(kim.email())
                                && found("doering").contains(lee.email()));

        assertThat(List.of("Muller", "Strauss", "müller joerg"))
                .allSatisfy(words -> assertThat(found(words)).containsExactly(kim.email()));
        assertThat(support.get("/api/customers?q=weinstube").values("company"))
                .containsExactly("Weinstube Döring");
        assertThat(found("Miller")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0171/7654321",
                "0171–7654322",
                "+49 (0)171 / 765 43 23",
                "030 7654324 ext. 12",
                "０１７１７６５４３２５"
            })
    void a_phone_number_is_found_by_its_own_text(String phone) {
        var delivery =
                """
                ,"fulfilment":{"type":"DELIVERY","address":{"recipient":"Weinbar 1855","phone":"%s",
                 "postalCode":"10115","line1":"Weg 1","town":"Berlin","country":"DE"}}
                """
                        .formatted(phone);
        shop.as(kim.id()).post("/api/orders", lines(1, delivery)).expect(202);

        assertThat(found(phone)).containsExactly(kim.email());
        assertThat(found("weinbar 1855")).contains(kim.email());
    }

    @Test
    void a_release_shows_who_got_the_bottle_who_came_too_late_and_who_did_not_come() {
        var release = merchant.opened(plan().quantity(1));
        var order = enter(release, kim).text("orderId");
        shop.as(kim.id())
                .put("/api/sales/" + release + "/allocation-requests/me", "{\"quantity\":2}");
        enter(release, lee);
        merchant.command(release, "close");

        var late =
                await().until(() -> part(lee, release).path("attempts"), it -> !it.isEmpty())
                        .get(0);
        assertThat(late.path("result").asString()).isEqualTo("SOLD_OUT");
        assertThat(Instant.parse(late.path("lastSoldAt").asString()))
                .isBefore(Instant.parse(late.path("at").asString()));
        var first = part(kim, release);
        assertThat(first.path("orders").findValuesAsString("id")).containsExactly(order);
        assertThat(first.path("attempts")).isEmpty();
        assertThat(first.path("requested").asInt()).isEqualTo(2);
        var absent = part(users.add("Park", true), release);
        assertThat(absent.path("attempts")).isEmpty();
        assertThat(absent.path("orders")).isEmpty();
    }

    @Test
    void a_waitlist_shows_the_position_and_who_left_it_and_who_was_not_served() {
        var release = merchant.opened(plan().quantity(1).withWaitlist());
        var park = users.add("Park", true);
        var choi = users.add("Choi", true);
        List.of(kim, lee, park, choi).forEach(customer -> enter(release, customer));
        assertThat(attempt(choi, release)).isEqualTo("WAITLISTED 3");

        shop.as(lee.id()).delete("/api/sales/" + release + "/entries/me");
        merchant.command(release, "close");

        await().until(() -> attempt(choi, release), "NOT_SERVED 2"::equals);
        assertThat(attempt(park, release)).isEqualTo("NOT_SERVED 1");
        assertThat(attempt(lee, release)).isEqualTo("LEFT 0");
    }

    @Test
    void an_allocation_shows_the_share_and_that_it_was_declined() {
        var allocation = merchant.opened(plan().allocation());
        var path = "/api/sales/" + allocation;

        shop.admin.put(
                path + "/allocations",
                "[{\"email\":\"%s\",\"quantity\":1}]".formatted(kim.email()));
        await().until(() -> !shop.as(kim.id()).get("/api/allocations/me").body().isEmpty());

        shop.as(kim.id()).delete(path + "/entries/me");

        assertThat(part(kim, allocation).path("share"))
                .hasToString("{\"quantity\":1,\"declined\":true,\"removed\":false}");
        assertThat(support.get(of(lee, "/participations")).values("saleId"))
                .doesNotContain(allocation.toString());
    }

    @Test
    void a_ballot_of_two_wines_is_listed_once_with_what_became_of_the_lot() {
        var second = new ProductId(UUID.randomUUID());
        merchant.warehouse.has(second, 2);
        var ballot = merchant.created(plan().ballot(false));
        var items =
                """
                {"items":[{"productId":"%s","quantity":1},{"productId":"%s","quantity":2}]}
                """;
        merchant.change(ballot, items.formatted(merchant.wine, second)).expect(200);
        merchant.command(ballot, "open").expect(200);
        await().until(() -> enter(ballot, kim).status() == 202);
        enter(ballot, lee).expect(202);

        shop.as(lee.id()).delete("/api/sales/" + ballot + "/entries/me").expect(204);

        assertThat(part(kim, ballot).path("quantity").asInt()).isEqualTo(3);
        assertThat(attempt(kim, ballot)).isEqualTo("LOT_ENTERED 0");
        assertThat(attempt(lee, ballot)).isEqualTo("LOT_WITHDRAWN 0");
    }

    private TestResponse enter(SaleId release, User customer) {
        return shop.as(customer.id()).post("/api/sales/" + release + "/entries", "{}");
    }

    private JsonNode part(User customer, SaleId sale) {
        return support.get(of(customer, "/participations"))
                .body()
                .valueStream()
                .filter(it -> it.path("saleId").asString().equals(sale.toString()))
                .findAny()
                .orElseThrow();
    }

    private String attempt(User customer, SaleId release) {
        var attempts = part(customer, release).path("attempts");
        assertThat(attempts).hasSize(1);
        return attempts.get(0).path("result").asString()
                + " "
                + attempts.get(0).path("position").asInt(0);
    }

    private List<String> found(String words) {
        return support.get("/api/customers?q=" + URLEncoder.encode(words, UTF_8))
                .expect(200)
                .values("email");
    }

    private String lines(int bottles, String more) {
        return "{\"lines\":[{\"productId\":\"%s\",\"quantity\":%d}]%s}"
                .formatted(merchant.wine, bottles, more);
    }

    private TestResponse orderFor(User customer, String body, String key) {
        return support.withKey(key).post(of(customer, "/orders"), body);
    }

    private static String of(User customer, String path) {
        return "/api/customers/" + customer.id() + path;
    }
}
