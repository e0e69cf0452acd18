package com.winemall.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.http.HttpMethod.GET;
import static org.springframework.http.HttpMethod.POST;
import static org.springframework.http.HttpMethod.PUT;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.contracts.pricing.PriceRequest.OrderedCase;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PriceTerms.Part;
import com.winemall.contracts.pricing.PriceTerms.Rule;
import com.winemall.contracts.pricing.WineSelection;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.contracts.topic.Topics;
import com.winemall.product.stock.StockCommandHandler;
import com.winemall.product.stock.core.StockCommands;
import com.winemall.settings.installation.ServiceKeys;
import com.winemall.starter.clients.api.StoredAmount;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.client.RestTestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Discount rules and mixed cases, in quotes and in the replies to reservations. Other tests share
/// the service, so each rule is limited to a test's own wines or group.
@ProductServiceTest
class DiscountsIT {

    private static final String RULES = "/api/discount-rules";
    private static final String CASES = "/api/mixed-cases";
    private static final String QUOTES = "/api/price-quotes";
    private static final LocalizedText TWELVE = LocalizedText.of("Any twelve");
    private static final PriceRequest PLAIN = new PriceRequest(List.of(), List.of(), false);

    private final RestTestClient http;
    private final Wines wines;
    private final StockCommandHandler handler;
    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));
    private final ProductId red;
    private final ProductId white;

    DiscountsIT(StockCommandHandler handler, @LocalServerPort int port) {
        this.handler = handler;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.wines = new Wines(http, admin);
        this.red = wines.add(Map.of("price", 1_000, "initialStock", 100));
        this.white = wines.add(Map.of("price", 2_000, "initialStock", 7, "type", "WHITE"));
    }

    @Test
    void a_rule_is_created_listed_edited_and_deleted_and_quotes_follow_at_once() {
        var rule = send(POST, RULES, admin, rule(Map.of()), 201);
        var path = RULES + "/" + rule.get("id").asString();
        assertThat(send(GET, RULES, admin, null, 200).at("/content/0")).isEqualTo(rule);
        assertThat(savingOn(null, 12)).isEqualTo(1_200);

        send(PUT, path, admin, rule(Map.of("percent", 20)), 200);
        assertThat(savingOn(null, 12)).isEqualTo(2_400);

        delete(path);
        assertThat(savingOn(null, 12)).isZero();
        assertThat(send(PUT, path, admin, rule(Map.of()), 404).get("code").asString())
                .isEqualTo("DISCOUNT_RULE_NOT_FOUND");
    }

    @Test
    void a_rule_that_cannot_work_is_rejected_with_its_field() {
        var now = TestClock.now();
        wines.change(white, Map.of("status", "ARCHIVED")).expectStatus().isOk();
        var badWines =
                Map.of(
                        "types",
                        List.of("BLUE"),
                        "productIds",
                        List.of(red, white, UUID.randomUUID()));
        var onlyRed = Map.of("types", List.of(), "productIds", List.of(red));

        assertThat(invalidFields(RULES, rule(Map.of("percent", 101, "minimumBottles", 0))))
                .containsOnly("percent", "minimumBottles");
        assertThat(
                        invalidFields(
                                RULES,
                                rule(
                                        Map.of(
                                                "wines",
                                                onlyRed,
                                                "validFrom",
                                                now,
                                                "validUntil",
                                                now.minusSeconds(1)))))
                .containsOnly("validUntil");
        assertThat(invalidFields(RULES, rule(Map.of("wines", badWines))))
                .containsOnly("wines.types[0]", "wines.productIds[1]", "wines.productIds[2]");
    }

    @Test
    void a_reduction_of_one_bottle_for_everyone_has_to_be_a_price_change() {
        var forMembers = rule(Map.of("minimumBottles", 1, "groupId", UUID.randomUUID()));
        var path = RULES + "/" + send(POST, RULES, admin, forMembers, 201).get("id").asString();
        var forEveryone = rule(Map.of("minimumBottles", 1));
        var oneBottle = trio(Map.of("price", 900, "parts", List.of(line(red, 1))));

        assertThat(invalidFields(RULES, forEveryone)).containsOnly("minimumBottles");
        send(PUT, path, admin, forEveryone, 400);
        assertThat(invalidFields(CASES, oneBottle)).containsOnly("parts");
        assertThat(savingOn(null, 1)).isZero();
    }

    @Test
    void a_rule_applies_only_between_its_dates() {
        var now = TestClock.now();
        addRule(Map.of("percent", 30, "validFrom", now.plusSeconds(3_600)));
        addRule(Map.of("percent", 20, "validUntil", now.minusSeconds(1)));
        addRule(Map.of("validFrom", now.minusSeconds(60), "validUntil", now.plusSeconds(3_600)));

        assertThat(savingOn(null, 12)).isEqualTo(1_200);
    }

    @Test
    void only_members_see_and_get_the_price_of_their_group() {
        var group = UUID.randomUUID();
        var member = TestTokens.inGroup(new CustomerId(UUID.randomUUID()), group);
        addRule(Map.of());
        addRule(Map.of("percent", 5, "minimumBottles", 1, "groupId", group));
        addRule(Map.of("percent", 4, "minimumBottles", 6, "groupId", group));
        var path = "/api/products/" + red + "/discounts";

        assertThat(send(GET, path, member, null, 200).findValuesAsString("price"))
                .containsExactly("950", "10800");
        assertThat(send(GET, path, null, null, 200).findValuesAsString("price"))
                .containsExactly("10800");
        assertThat(savingOn(member, 1)).isEqualTo(50);
        assertThat(savingOn(null, 1)).isZero();
        var priceRequest = new PriceRequest(List.of(new CustomerGroupId(group)), List.of(), false);
        assertThat(termsOf(priceRequest, new OrderLine(red, 1)).rules())
                .extracting(Rule::percent)
                .containsOnly(10, 5, 4);
        assertThat(termsOf(PLAIN, new OrderLine(red, 1)).rules())
                .extracting(Rule::percent)
                .containsOnly(10);
    }

    @Test
    void a_quote_names_its_savings_and_the_bottles_missing_for_the_next_discount() {
        addRule(Map.of());
        var trio = addCase();
        var query =
                Map.of(
                        "lines",
                        List.of(line(red, 9), line(white, 1)),
                        "cases",
                        List.of(Map.of("caseId", trio, "quantity", 1)));

        var quote = send(POST, QUOTES, null, query, 200);

        assertThat(quote)
                .isEqualTo(
                        JsonMapper.shared()
                                .readTree(
                                        """
                                        {"subtotal": 11000, "saving": 400,
                                         "savings": [{"name": {"en": "Trio"}, "amount": 400}],
                                         "total": 10600, "vat": 0, "promoCodes": [],
                                         "items": [{"id": "%s", "amount": 4000, "afterSaving": 3600},
                                                   {"id": "%s", "amount": 7000}],
                                         "lines": [{"productId": "%s", "amount": 8800, "fullPrice": false},
                                                   {"productId": "%s", "amount": 1800, "fullPrice": false}],
                                         "next": {"name": {"en": "Any twelve"}, "percent": 10, "bottles": 2}}
                                        """
                                                .formatted(trio, red, red, white)));
        assertThat(
                        invalidFields(
                                QUOTES,
                                Map.of(
                                        "lines",
                                        List.of(line(new ProductId(UUID.randomUUID()), 1)))))
                .containsOnly("lines[0].productId");
    }

    @Test
    void a_quote_has_the_total_and_the_vat_with_each_promo_code() {
        addRule(Map.of("minimumBottles", 2, "wines", selection(red)));
        var codes =
                List.of(
                        code("WHITE", Map.of("wines", selection(white))),
                        code("ALL", Map.of()),
                        code("CAPPED", Map.of("percent", 100, "max", 150)),
                        code("HIGH", Map.of("minimumSubtotal", 4_001)),
                        code("FULL", Map.of("wines", selection(red), "fullPriceOnly", true)),
                        code(
                                "OTHER",
                                Map.of("wines", selection(new ProductId(UUID.randomUUID())))));
        var query =
                Map.of(
                        "lines",
                        List.of(line(red, 2), line(white, 1)),
                        "promoCodes",
                        codes,
                        "deliveryCost",
                        690,
                        "vatPercent",
                        8.1);

        var quote = send(POST, QUOTES, null, query, 200);

        assertThat(quote.get("total").asLong()).isEqualTo(4_490);
        assertThat(quote.get("vat").asLong()).isEqualTo(336);
        assertThat(
                        quote.get("promoCodes")
                                .valueStream()
                                .map(it ->
                                        it.valueStream()
                                                .map(JsonNode::asString)
                                                .collect(Collectors.joining(" "))))
                .containsExactly(
                        "ALL 380 4110 308",
                        "WHITE 200 4290 321",
                        "CAPPED 150 4340 325",
                        "HIGH BELOW_MINIMUM 0 4490 336",
                        "FULL FULL_PRICE_ONLY 0 4490 336",
                        "OTHER NO_ELIGIBLE_WINE 0 4490 336");
    }

    @Test
    void a_quote_waives_a_remainder_that_is_too_small_to_charge() {
        var codes = List.of(code("ALMOST", Map.of("percent", 100, "max", 950)));

        var quote =
                send(
                        POST,
                        QUOTES,
                        null,
                        Map.of("lines", List.of(line(red, 1)), "promoCodes", codes),
                        200);

        assertThat(quote.at("/promoCodes/0/total").asLong()).isZero();
    }

    @Test
    void a_quote_at_an_agreed_price_has_no_automatic_discount() {
        addRule(Map.of());
        var lines = List.of(Map.of("productId", red, "quantity", 12, "unitPrice", 800));

        assertThat(send(POST, QUOTES, null, Map.of("lines", lines), 200).get("total").asLong())
                .isEqualTo(9_600);
    }

    @Test
    void a_quote_rejects_impossible_terms() {
        var query =
                Map.of(
                        "lines",
                        List.of(line(red, 1)),
                        "promoCodes",
                        List.of(code("MORE", Map.of("percent", 101))),
                        "deliveryCost",
                        -1,
                        "vatPercent",
                        -100);

        assertThat(invalidFields(QUOTES, query))
                .containsOnly("promoCodes[0].percent", "deliveryCost", "vatPercent");
    }

    private static Map<String, Object> selection(ProductId... ids) {
        return Map.of("types", List.of(), "productIds", List.of(ids));
    }

    private static Map<String, Object> code(String code, Map<String, Object> special) {
        Map<String, Object> terms =
                new HashMap<>(
                        Map.of(
                                "code",
                                code,
                                "minimumSubtotal",
                                0,
                                "percent",
                                10,
                                "wines",
                                selection(),
                                "fullPriceOnly",
                                false));
        terms.putAll(special);
        return terms;
    }

    @Test
    void a_quote_has_at_most_as_many_lines_as_an_order() {
        send(POST, QUOTES, null, Map.of("lines", Collections.nCopies(100, line(red, 1))), 200);

        assertThat(invalidFields(QUOTES, Map.of("lines", Collections.nCopies(101, line(red, 1)))))
                .containsOnly("lines");
    }

    @Test
    void a_mixed_case_follows_the_stock_and_prices_of_its_wines() {
        var id = addCase();
        var search = CASES + "?q=TRIO " + wines.get(white).get("name").asString();

        var found = send(GET, search, null, null, 200);
        assertThat(found).hasSize(1);
        assertThat(
                        Stream.of("price", "listPrice", "bottles", "available")
                                .map(it -> found.get(0).get(it).asInt()))
                .containsExactly(3_600, 4_000, 3, 7);
        assertThat(found.at("/0/parts/1/product")).isEqualTo(wines.get(white));

        wines.change(white, Map.of("price", 1_000, "forSale", false)).expectStatus().isOk();
        var changed = send(GET, CASES + "/" + id, null, null, 200);
        assertThat(changed.get("price").asInt()).isEqualTo(3_000);
        assertThat(changed.get("available").asInt()).isZero();
        assertThat(send(GET, search, null, null, 200)).isEmpty();

        wines.change(white, Map.of("status", "DRAFT")).expectStatus().isOk();
        send(GET, CASES + "/" + id, null, null, 404);
        send(GET, CASES + "/" + id, admin, null, 200);
    }

    @Test
    void a_case_that_cannot_work_is_rejected_with_its_field_but_can_always_be_archived() {
        var id = addCase();
        var badParts =
                List.of(line(red, 1), line(red, 1), line(new ProductId(UUID.randomUUID()), 1));

        assertThat(invalidFields(CASES, trio(Map.of("parts", List.of(), "price", 0))))
                .containsOnly("parts", "price");
        assertThat(invalidFields(CASES, trio(Map.of("parts", badParts))))
                .containsOnly("parts[1].productId", "parts[2].productId");
        assertThat(invalidFields(CASES, trio(Map.of("price", 4_001)))).containsOnly("price");
        assertThat(invalidFields(CASES, trio(Map.of("picture", "../a.png"))))
                .containsOnly("picture");
        wines.change(white, Map.of("status", "ARCHIVED")).expectStatus().isOk();
        assertThat(invalidFields(CASES, trio(Map.of()))).containsOnly("parts[1].productId");
        send(PUT, CASES + "/" + id, admin, trio(Map.of("archived", true)), 200);
    }

    @Test
    void deleting_a_wine_archives_its_cases_and_leaves_its_rules_editable() {
        var id = addCase();
        var rule = addRule(Map.of());

        delete("/api/products/" + white);

        var listed = send(GET, CASES + "/all", admin, null, 200).at("/content/0");
        assertThat(listed.get("id").asString()).isEqualTo(id.toString());
        assertThat(listed.get("archived").asBoolean()).isTrue();
        assertThat(send(GET, CASES, null, null, 200).findValuesAsString("id"))
                .doesNotContain(id.toString());
        send(PUT, RULES + "/" + rule, admin, rule(Map.of("percent", 20)), 200);
        assertThat(savingOn(null, 12)).isEqualTo(2_400);
    }

    @Test
    void a_reservation_gets_the_rules_of_its_wines_and_the_cases_that_its_lines_fill() {
        var id = addCase();
        var archived = addCase();
        send(PUT, CASES + "/" + archived, admin, trio(Map.of("archived", true)), 200);
        addRule(
                Map.of(
                        "wines",
                        Map.of("types", List.of(), "productIds", List.of(red, wines.add(1)))));
        addRule(Map.of("wines", Map.of("types", List.of(), "productIds", List.of(wines.add(1)))));
        var cases =
                List.of(
                        new OrderedCase(archived, 1),
                        new OrderedCase(UUID.randomUUID(), 1),
                        new OrderedCase(id, 3));

        var terms =
                termsOf(
                        new PriceRequest(List.of(), cases, false),
                        new OrderLine(red, 5),
                        new OrderLine(white, 3));

        assertThat(terms)
                .isEqualTo(
                        new PriceTerms(
                                List.of(
                                        new PriceTerms.Wine(red, "RED", false),
                                        new PriceTerms.Wine(white, "WHITE", false)),
                                List.of(
                                        new Rule(
                                                TWELVE,
                                                10,
                                                12,
                                                new WineSelection(List.of(), List.of(red)))),
                                List.of(
                                        new PriceTerms.MixedCase(
                                                id,
                                                LocalizedText.of("Trio"),
                                                3_600,
                                                2,
                                                List.of(new Part(red, 2), new Part(white, 1))))));
    }

    @Test
    void a_rule_for_a_type_reaches_only_orders_with_such_a_wine() {
        var group = UUID.randomUUID();
        addRule(
                Map.of(
                        "groupId",
                        group,
                        "wines",
                        Map.of("types", List.of("WHITE"), "productIds", List.of())));
        var priceRequest = new PriceRequest(List.of(new CustomerGroupId(group)), List.of(), false);

        assertThat(termsOf(priceRequest, new OrderLine(white, 1)).rules()).hasSize(1);
        assertThat(termsOf(priceRequest, new OrderLine(red, 1))).isNull();
    }

    @Test
    void agreed_prices_get_no_rules_but_a_promo_code_still_gets_the_wines() {
        addRule(Map.of());
        var agreed = new OrderLine(red, 12, 900L);

        assertThat(termsOf(null, new OrderLine(red, 12))).isNull();
        assertThat(termsOf(PLAIN, agreed)).isNull();
        assertThat(termsOf(new PriceRequest(List.of(), List.of(), true), agreed))
                .isEqualTo(
                        new PriceTerms(
                                List.of(new PriceTerms.Wine(red, "RED", false)),
                                List.of(),
                                List.of()));
    }

    @Test
    void a_served_backorder_gets_no_rules_but_its_wine_for_a_limited_promo_code() {
        addRule(Map.of("minimumBottles", 2));
        var order = new OrderId(UUID.randomUUID());
        var command =
                StockCommands.reserveOrBackorder(
                        order, null, TestClock.now().plusSeconds(3_600), new OrderLine(white, 8));
        handler.handle(List.of(command));

        try (TestTopic<SagaReply> replies = TestTopic.open(Topics.ORCHESTRATOR_REPLIES)) {
            wines.receive(white, 8, order.toString()).expectStatus().is2xxSuccessful();

            var served =
                    (StockReserved)
                            replies.await(it ->
                                    it instanceof StockReserved && it.orderId().equals(order));
            assertThat(served.priceTerms())
                    .isEqualTo(
                            new PriceTerms(
                                    List.of(new PriceTerms.Wine(white, "WHITE", false)),
                                    List.of(),
                                    List.of()));
            var resent = (StockReserved) handler.handle(List.of(command)).getFirst().message();
            assertThat(resent.priceTerms()).isEqualTo(served.priceTerms());
        }
    }

    private PriceTerms termsOf(@Nullable PriceRequest priceRequest, OrderLine... lines) {
        var plain = StockCommands.reserve(new OrderId(UUID.randomUUID()), null, lines);
        var command =
                new ReserveStock(
                        plain.commandId(),
                        plain.orderId(),
                        plain.customerId(),
                        plain.lines(),
                        plain.whenOutOfStock(),
                        null,
                        plain.waitUntil(),
                        priceRequest);
        return ((StockReserved) handler.handle(List.of(command)).getFirst().message()).priceTerms();
    }

    private long savingOn(@Nullable String token, int reds) {
        return send(POST, QUOTES, token, Map.of("lines", List.of(line(red, reds))), 200)
                .get("saving")
                .asLong();
    }

    private String addRule(Map<String, Object> special) {
        return send(POST, RULES, admin, rule(special), 201).get("id").asString();
    }

    @Test
    void the_lookup_of_amounts_has_the_prices_of_cases_drafts_and_cuts() {
        send(POST, CASES, admin, trio(Map.of("price", 3_321)), 201);
        wines.add(Map.of("price", 19_001, "status", "DRAFT"));
        var reduced = wines.add(Map.of("price", 19_002));
        TestClock.RUNNING.advance(Duration.ofDays(2));
        var tomorrow = new Wines(http, TestTokens.admin(new CustomerId(UUID.randomUUID())));
        tomorrow.change(reduced, Map.of("price", 15_003)).expectStatus().isOk();

        var amounts =
                http.get()
                        .uri("/lookups/amounts")
                        .header(ServiceKeys.HEADER, TestTokens.SERVICE_KEY)
                        .exchange()
                        .returnResult(StoredAmount[].class)
                        .getResponseBody();

        assertThat(amounts)
                .extracting(it -> it.kind() + " " + it.amount())
                .contains(
                        "CASE_PRICE 3321",
                        "WINE_PRICE 19001",
                        "FORMER_PRICE 19002",
                        "WINE_PRICE 15003");
    }

    private UUID addCase() {
        return UUID.fromString(send(POST, CASES, admin, trio(Map.of()), 201).get("id").asString());
    }

    private Map<String, Object> rule(Map<String, Object> special) {
        Map<String, Object> rule =
                new HashMap<>(
                        Map.of(
                                "name",
                                TWELVE.byCode(),
                                "percent",
                                10,
                                "minimumBottles",
                                12,
                                "wines",
                                Map.of("types", List.of(), "productIds", List.of(red, white))));
        rule.putAll(special);
        return rule;
    }

    private Map<String, Object> trio(Map<String, Object> special) {
        Map<String, Object> trio =
                new HashMap<>(
                        Map.of(
                                "name",
                                Map.of("en", "Trio"),
                                "price",
                                3_600,
                                "parts",
                                List.of(line(red, 2), line(white, 1))));
        trio.putAll(special);
        return trio;
    }

    private static Map<String, Object> line(ProductId wine, int quantity) {
        return Map.of("productId", wine, "quantity", quantity);
    }

    private List<String> invalidFields(String path, Object body) {
        return send(POST, path, admin, body, 400).get("errors").findValuesAsString("field");
    }

    private void delete(String path) {
        http.delete()
                .uri(path)
                .headers(it -> it.setBearerAuth(admin))
                .exchange()
                .expectStatus()
                .isNoContent();
    }

    private JsonNode send(
            HttpMethod method,
            String path,
            @Nullable String token,
            @Nullable Object body,
            int status) {
        var request = http.method(method).uri(path);
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        var response =
                body == null
                        ? request.exchange()
                        : request.contentType(MediaType.APPLICATION_JSON).body(body).exchange();
        return response.expectStatus()
                .isEqualTo(status)
                .returnResult(JsonNode.class)
                .getResponseBody();
    }
}
