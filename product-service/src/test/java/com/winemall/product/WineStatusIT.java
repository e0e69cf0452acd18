package com.winemall.product;

import static com.winemall.product.stock.core.StockCommands.allot;
import static com.winemall.product.stock.core.StockCommands.commit;
import static com.winemall.product.stock.core.StockCommands.earmark;
import static com.winemall.product.stock.core.StockCommands.reserve;
import static com.winemall.product.stock.core.StockCommands.returnAllotment;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.product.stock.StockCommandHandler;
import com.winemall.product.stock.core.StockCommands;
import com.winemall.settings.http.MicroCacheRequest;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;

/// What customers and staff see of drafts and archived wines, and what they can order.
@ProductServiceTest
class WineStatusIT {

    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));
    private final String customer = TestTokens.customer(new CustomerId(UUID.randomUUID()));
    private final String producer = "Maker" + UUID.randomUUID();
    private final RestTestClient http;
    private final Wines wines;
    private final StockCommandHandler handler;

    WineStatusIT(StockCommandHandler handler, @LocalServerPort int port) {
        this.handler = handler;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.wines = new Wines(http, admin);
    }

    @Test
    void lists_have_only_published_wines_unless_staff_request_others() {
        var published = add(Map.of());
        var draft = add(Map.of("status", "DRAFT"));
        var archived = add(Map.of("status", "ARCHIVED"));

        assertThat(found(customer, "")).containsExactly(published);
        assertThat(found(customer, "status=DRAFT")).isEmpty();
        assertThat(found(admin, "status=")).containsExactly(published);
        assertThat(found(admin, "status=DRAFT,ARCHIVED"))
                .containsExactlyInAnyOrder(draft, archived);
        assertThat(
                        read(customer, "/facets?of=COUNTRY&producer=" + producer)
                                .at("/content/0/wines")
                                .asInt())
                .isEqualTo(1);
        get(admin, "?status=DRAFT,").expectStatus().isBadRequest();
    }

    @Test
    void the_country_of_a_draft_is_neither_listed_nor_suggested() {
        var wine = add(Map.of("status", "DRAFT", "country", "Bhutan"));
        var paths = List.of("/countries", "/suggestions?q=bhuta");

        paths.forEach(path -> assertThat(read(admin, path).toString()).doesNotContain("Bhutan"));
        changeAll(Map.of("status", "PUBLISHED"), wine).expectStatus().isNoContent();
        paths.forEach(path -> assertThat(read(admin, path).toString()).contains("Bhutan"));
    }

    @Test
    void a_draft_that_matches_exactly_does_not_hide_a_near_match() {
        var draft = add(Map.of("name", "Quarzenbach", "status", "DRAFT"));
        var published = add(Map.of("name", "Quarzenbuch"));

        assertThat(found(customer, "q=quarzenbach")).containsExactly(published);
        assertThat(found(admin, "q=quarzenbach&status=DRAFT,PUBLISHED")).containsExactly(draft);
    }

    @Test
    void only_staff_read_a_draft_and_an_attempt_to_order_it_does_not_change_that() {
        var wine = add(Map.of("status", "DRAFT"));

        assertTakesNoOrders(wine);

        get(customer, "/" + wine).expectStatus().isNotFound();
        get(admin, "/" + wine).expectStatus().isOk();
        http.get()
                .uri("/api/products/" + wine)
                .header("Authorization", "Bearer " + admin)
                .header(MicroCacheRequest.HEADER, "true")
                .exchange()
                .expectStatus()
                .isNotFound();
    }

    @Test
    void only_staff_count_the_units_of_a_draft_that_no_release_has_claimed() {
        var wine = add(Map.of("status", "DRAFT", "initialStock", 10));
        replyTo(earmark(new SaleId(UUID.randomUUID()), wine, 6, 1));
        var path = "/stock/unclaimed?ids=" + UUID.randomUUID() + "," + wine;

        assertThat(read(admin, path).valueStream().map(it -> it.get("units").asInt()))
                .containsExactly(4);
        get(customer, path).expectStatus().isForbidden();
    }

    @Test
    void a_draft_is_shown_and_sold_in_its_sale_and_its_rest_stays_off_the_shelf() {
        var wine = add(Map.of("status", "DRAFT", "packSize", 6));
        var sale = new SaleId(UUID.randomUUID());

        replyTo(earmark(sale, wine, 6, 1));
        assertThat(wines.get(wine).get("available").asInt()).isZero();
        replyTo(allot(sale, wine, 6, null, 2));
        assertThat(replyTo(reserve(anOrder(), sale, new OrderLine(wine, 1))))
                .isInstanceOf(StockReserved.class);
        replyTo(returnAllotment(sale));

        assertThat(wines.get(wine).get("forSale").asBoolean()).isFalse();
        assertThat(found(customer, "")).isEmpty();
        assertTakesNoOrders(wine);
    }

    @Test
    void the_page_of_a_release_that_ended_before_its_start_can_still_show_its_draft() {
        var wine = add(Map.of("status", "DRAFT"));
        var sale = new SaleId(UUID.randomUUID());
        replyTo(earmark(sale, wine, 6, 1));

        replyTo(returnAllotment(sale));

        get(customer, "/" + wine).expectStatus().isOk();
        assertThat(found(customer, "")).isEmpty();
        assertTakesNoOrders(wine);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DRAFT", "ARCHIVED"})
    void the_orders_of_a_wine_that_is_hidden_continue_and_can_show_it(String status) {
        var wine = add(Map.of());
        var order = anOrder();
        replyTo(reserve(order, null, new OrderLine(wine, 1)));

        wines.change(wine, Map.of("status", status))
                .expectBody()
                .jsonPath("$.openOrders[0]")
                .isEqualTo(order.toString());

        assertThat(replyTo(commit(order, new OrderLine(wine, 1))))
                .isInstanceOf(StockCommitted.class);
        assertThat(wines.get(wine).get("status").asString()).isEqualTo(status);
        assertTakesNoOrders(wine);
    }

    @Test
    void a_wine_takes_orders_only_while_it_is_published_and_for_sale() {
        var wine = add(Map.of("status", "DRAFT"));
        var paused = add(Map.of("status", "DRAFT", "forSale", false));
        wines.change(wine, Map.of("forSale", true)).expectStatus().isOk();
        assertTakesNoOrders(wine);

        changeAll(Map.of("status", "PUBLISHED"), wine, paused).expectStatus().isNoContent();

        assertThat(found(customer, "available=true")).containsExactly(wine);
        assertThat(found(customer, "forSale=false")).containsExactly(paused);
    }

    @Test
    void many_wines_are_changed_together_or_not_at_all() {
        var first = add(Map.of("abv", 12));
        var second = add(Map.of());

        changeAll(Map.of("featured", true), first, new ProductId(UUID.randomUUID()))
                .expectStatus()
                .isNotFound();
        changeAll(Map.of("featured", true, "sku", producer), first, second)
                .expectStatus()
                .isBadRequest();
        changeAll(Map.of("featured", true, "status", "HIDDEN"), first)
                .expectStatus()
                .isBadRequest();
        assertThat(found(customer, "featured=true")).isEmpty();

        changeAll(Collections.singletonMap("abv", null), first, second)
                .expectStatus()
                .isNoContent();
        assertThat(List.of(first, second)).allMatch(wine -> wines.get(wine).get("abv").isNull());
    }

    @Test
    void featured_wines_come_first_and_then_the_newest() {
        var featured = add(Map.of("featured", true));
        var older = add(Map.of());
        var newest = add(Map.of());

        assertThat(found(customer, "sort=featured")).containsExactly(featured, newest, older);
        assertThat(found(customer, "sort=featured&after=" + featured))
                .containsExactly(newest, older);
    }

    @Test
    void the_variants_of_a_wine_are_its_other_published_sizes_and_vintages() {
        var wine = add(Map.of("name", "Les Merles", "vintage", 2022));
        var magnum = add(Map.of("name", "Les Merles", "vintage", 2022, "bottleMl", 1500));
        var older = add(Map.of("name", "LES MERLES 2021", "vintage", 2021));
        add(Map.of("name", "Les Merles", "vintage", 2023, "status", "DRAFT"));
        add(Map.of("name", "Les Merles", "vintage", 2022, "type", "WHITE"));
        add(Map.of("name", "Les Grives", "vintage", 2022));

        assertThat(found(customer, "sort=-vintage&variantsOf=" + wine))
                .containsExactly(magnum, older);
    }

    private void assertTakesNoOrders(ProductId wine) {
        assertThat(replyTo(reserve(anOrder(), null, new OrderLine(wine, 1))))
                .hasFieldOrPropertyWithValue("reason", CancelReason.PRODUCT_NOT_FOUND);
        assertThat(
                        replyTo(
                                StockCommands.reserveOrBackorder(
                                        anOrder(),
                                        null,
                                        TestClock.now().plusSeconds(60),
                                        new OrderLine(wine, 99))))
                .hasFieldOrPropertyWithValue("reason", CancelReason.PRODUCT_NOT_FOUND);
    }

    private ProductId add(Map<String, Object> special) {
        var fields = new HashMap<>(special);
        fields.put("producer", producer);
        return wines.add(fields);
    }

    private RestTestClient.ResponseSpec changeAll(Map<String, ?> change, ProductId... ids) {
        return http.patch()
                .uri("/api/products")
                .header("Authorization", "Bearer " + admin)
                .contentType(MediaType.APPLICATION_JSON)
                .body(Map.of("ids", ids, "change", change))
                .exchange();
    }

    private List<ProductId> found(String token, String query) {
        return read(token, "?producer=" + producer + "&" + query)
                .get("content")
                .valueStream()
                .map(wine -> new ProductId(UUID.fromString(wine.get("id").asString())))
                .toList();
    }

    private JsonNode read(String token, String path) {
        return get(token, path)
                .expectStatus()
                .isOk()
                .returnResult(JsonNode.class)
                .getResponseBody();
    }

    private RestTestClient.ResponseSpec get(String token, String path) {
        return http.get()
                .uri("/api/products" + path)
                .header("Authorization", "Bearer " + token)
                .exchange();
    }

    private static OrderId anOrder() {
        return new OrderId(UUID.randomUUID());
    }

    private Object replyTo(ProductCommand command) {
        return handler.handle(List.of(command)).getFirst().message();
    }
}
