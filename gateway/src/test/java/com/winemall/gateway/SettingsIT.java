package com.winemall.gateway;

import static com.winemall.gateway.FakeBackends.ORDERS;
import static com.winemall.gateway.FakeBackends.PRODUCTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.LocalizedText;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.http.MicroCacheRequest;
import com.winemall.settings.law.AdultsOnly;
import com.winemall.settings.sections.AgeRule;
import com.winemall.settings.sections.Branding;
import com.winemall.settings.sections.LegalText;
import com.winemall.settings.sections.LegalTexts;
import com.winemall.settings.sections.Opening;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@GatewayTest
class SettingsIT {

    private static final String LOGO = "0123456789abcdef0123456789abcdef.png";

    private final int port;
    private final Client client;
    private final CurrentSettings settings;

    SettingsIT(@LocalServerPort int port, CurrentSettings settings) {
        this.port = port;
        this.client = Client.of(port);
        this.settings = settings;
    }

    @AfterEach
    void return_to_the_initial_settings() {
        PRODUCTS.clearScripts();
        publish(ORDERS, null, null, null);
    }

    @Test
    void pages_get_a_change_without_a_restart_and_also_while_its_owner_is_down() {
        ORDERS.script(
                "/shop-pictures/" + LOGO,
                _ -> Mono.just(Map.of("type", "image/png", "content", "bG9nbw==")));
        ORDERS.script(
                "/shop-texts/TERMS/2026-12-20.1", _ -> Mono.just(LocalizedText.of("One", "하나")));
        assertThat(client.get(Branding.PICTURES + LOGO).body()).isEqualTo("logo");
        var terms =
                new LegalText(
                        "2026-12-20.2", List.of("2026-12-20.1"), LocalizedText.of("Two", "둘"));

        ORDERS.stop();
        try {
            publish(
                    PRODUCTS,
                    new Branding("Cave", LOGO, null, null, null),
                    new LegalTexts(terms, null),
                    null);

            var shop = client.get("/api/shop").json();
            assertThat(shop.get("shopName").asString()).isEqualTo("Cave");
            assertThat(shop.get("terms").asString()).isEqualTo("2026-12-20.2");
            assertThat(client.get("/terms").body()).contains("2026-12-20.2");
            assertThat(client.get(shop.get("logo").asString()).header("Content-Type"))
                    .isEqualTo("image/png");
            var inForce = client.get("/api/shop/terms").json();
            assertThat(inForce.at("/text/en").asString()).isEqualTo("Two");
            assertThat(inForce.get("versions").toString())
                    .isEqualTo("[\"2026-12-20.2\",\"2026-12-20.1\",\"template\"]");
            assertThat(client.get(Branding.PICTURES + LOGO.replace('0', '1')).status())
                    .isEqualTo(503);
        } finally {
            ORDERS.start();
        }

        await().untilAsserted(() ->
                assertThat(client.get("/api/shop/terms?version=2026-12-20.1").body())
                        .contains("One"));
        assertThat(client.get("/api/shop/terms?version=other").status()).isEqualTo(404);
    }

    @Test
    void pages_leave_out_their_links_to_releases_until_the_first_one_is_planned() {
        try {
            ORDERS.script("/api/sales?size=1", _ -> Mono.just(Map.of("content", List.of())));
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> client.get("/terms").body().contains("id=\"no-releases\""));

            ORDERS.script(
                    "/api/sales?size=1", _ -> Mono.just(Map.of("content", List.of(Map.of()))));

            await().until(() -> !client.get("/terms").body().contains("no-releases"));
        } finally {
            ORDERS.clearScripts();
        }
    }

    @Test
    void a_read_for_many_adults_with_the_token_of_one_has_the_micro_cache_header() {
        publish(ORDERS, null, null, new AgeRule(AdultsOnly.ACCESS));
        var wine = "/api/products/" + UUID.randomUUID();
        var token = Tokens.ofAnAdult(Client.newCustomer());

        var shared = client.get(wine, "Cookie", "access=" + token, "Sec-Fetch-Site", "same-origin");
        var own = client.get(wine, "Authorization", "Bearer " + token);

        assertThat(List.of(shared, own))
                .allMatch(it -> it.received("Authorization").equals("Bearer " + token));
        assertThat(shared.received(MicroCacheRequest.HEADER)).isEqualTo("true");
        assertThat(own.received(MicroCacheRequest.HEADER)).isEmpty();
    }

    @Test
    void only_the_pages_of_adults_go_on_watching_a_wine_when_the_check_becomes_access() {
        var wine = "/api/products/" + UUID.randomUUID();
        var price = new AtomicInteger(1);
        PRODUCTS.script(wine, _ -> Mono.just(Map.of("price", price.get())));
        try (var visitor =
                        TestWebSocket.ofVisitor(port, "/api/live").watching(wine, "/api/holiday");
                var user = TestWebSocket.ofUser(port, Tokens.of(Client.newCustomer()));
                var adult = TestWebSocket.ofUser(port, Tokens.ofAnAdult(Client.newCustomer()))) {
            Stream.of(visitor, user.watching(wine), adult.watching(wine))
                    .forEach(socket -> socket.await("resource", it -> it.at("/body").has("price")));

            publish(ORDERS, null, null, new AgeRule(AdultsOnly.ACCESS));
            price.set(2);

            adult.await("resource", it -> it.at("/body/price").asInt(0) == 2);
            for (var socket : List.of(visitor, user)) {
                socket.await("resource", it -> !it.has("body"));
                assertThat(socket.frames("resource"))
                        .noneMatch(it -> it.at("/body/price").asInt(0) == 2)
                        .filteredOn(it -> !it.has("body"))
                        .extracting(it -> it.get("path").asString())
                        .containsExactly(wine);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/products",
                "/api/products/facets",
                "/api/%70roducts/1",
                "/api/products/1/photo/a",
                "/api/mixed-cases",
                "/api/sales",
                "/api/sales/1/story",
                "/api/coupon-campaigns?size=100"
            })
    void only_staff_read_the_catalogue_before_the_opening(String path) {
        assertThat(client.get(path, "Sec-Fetch-Site", "same-origin").status()).isEqualTo(200);

        hideTheShop();

        var staff = Tokens.until(Instant.now().plusSeconds(600), Client.newCustomer(), "CELLAR");
        assertThat(
                        client.get(
                                        path,
                                        "Cookie",
                                        "access=" + staff,
                                        "Sec-Fetch-Site",
                                        "same-origin")
                                .status())
                .isEqualTo(200);
        assertThat(
                        List.of(
                                client.get(path),
                                client.get(path, "Sec-Fetch-Site", "same-origin"),
                                client.getAsCustomer(path)))
                .allSatisfy(SettingsIT::assertNotOpen);
    }

    @Test
    void before_the_opening_customers_get_no_quote_and_no_coupon_but_can_withdraw() {
        var customer = "Bearer " + Tokens.of(Client.newCustomer());
        var claims = "/api/coupon-campaigns/" + UUID.randomUUID() + "/claims";

        hideTheShop();

        assertNotOpen(client.post("/api/price-quotes"));
        assertNotOpen(client.post(claims, "Authorization", customer));
        var withdrawal = client.to(claims + "/me").header("Authorization", customer).DELETE();
        assertThat(client.send(withdrawal).status()).isEqualTo(200);
        assertThat(client.getAsCustomer("/api/orders").status()).isEqualTo(200);
    }

    @Test
    void no_page_sitemap_or_websocket_shows_a_sale_before_the_opening() {
        var id = UUID.randomUUID().toString();
        var sale = "/api/sales/" + id;
        var state = Map.of("id", id, "productId", id, "name", "Secret cuvée");
        ORDERS.script(sale, _ -> Mono.just(state));
        try (var early = TestWebSocket.ofVisitor(port, "/api/live").watching(sale)) {
            early.await("resource", it -> it.has("body"));

            hideTheShop();

            early.await("resource", it -> !it.has("body"));
        }
        try (var late = TestWebSocket.ofUser(port, Tokens.ofAnAdult(Client.newCustomer()))) {
            late.watching(sale, "/api/holiday").await("resource");
            assertThat(late.frames("resource")).noneMatch(it -> it.toString().contains(id));
        }
        assertThat(client.get("/sales/" + id).body()).doesNotContain("Secret cuvée");
        assertThat(client.get("/sitemap.xml").body()).doesNotContain("/sales/", "/products/");
    }

    private static void assertNotOpen(Client.Response response) {
        assertThat(response.status()).isEqualTo(409);
        assertThat(response.json().get("code").asString()).isEqualTo("SHOP_NOT_OPEN");
    }

    private void hideTheShop() {
        publish(
                ORDERS,
                JsonMapper.shared().createObjectNode().putPOJO("opening", new Opening(false)));
    }

    private void publish(FakeService by, Branding branding, LegalTexts texts, AgeRule age) {
        publish(
                by,
                JsonMapper.shared()
                        .createObjectNode()
                        .putPOJO("branding", branding)
                        .putPOJO("texts", texts)
                        .putPOJO("age", age));
    }

    private void publish(FakeService by, ObjectNode sections) {
        long version = settings.get().version() + 1;
        by.storeSettings(sections.put("version", version));
        await().until(() -> settings.get().version() == version);
    }
}
