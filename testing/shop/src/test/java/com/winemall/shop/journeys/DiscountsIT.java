package com.winemall.shop.journeys;

import static com.winemall.shop.Shopper.atOnce;
import static com.winemall.shop.Stock.available;
import static com.winemall.shop.Wine.PRICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.shop.Merchant;
import com.winemall.shop.Order;
import com.winemall.shop.Wine;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@DisplayName("Case discounts and mixed cases")
class DiscountsIT extends Journey {

    private static final long CASE_PRICE = 100_000;

    @Test
    void an_order_gets_the_quoted_case_discount_and_keeps_it_when_the_rule_is_edited() {
        var wine = merchant.addWine(24);
        var rule = anyTwelveOf(wine);
        var path = addRule(rule);
        long discounted = 12 * PRICE * 9 / 10;

        assertThat(quote(wine, 10).at("/next/bottles").asInt()).isEqualTo(2);
        assertThat(quote(wine, 12).at("/lines/0/amount").asLong()).isEqualTo(discounted);
        var order = shop.newShopper().order(wine, 12).awaitStatus("NOTPAYED");
        merchant.login().put(path, Merchant.with(rule, Map.of("percent", 50))).expect(200);
        order.pay();

        assertThat(quote(wine, 12).get("saving").asLong()).isEqualTo(6 * PRICE);
        assertThat(order.total()).isEqualTo(discounted);
        assertThat(order.read().at("/savings/0/name/en").asString()).isEqualTo("Any twelve");
        assertThat(charged()).isEqualTo(discounted);
    }

    @Test
    void the_bottles_that_a_customer_keeps_get_the_whole_percentage_of_their_code() {
        var wine = merchant.addWine(12);
        addRule(anyTwelveOf(wine));
        var code =
                merchant.addDiscountCode(
                        1, Map.of("discount", Map.of("type", "PERCENT", "value", 7)));
        var order = shop.newShopper().order(wine, 12, Map.of("promoCode", code)).pay();
        long paid = order.total();

        order.customer()
                .login()
                .post(order.path() + "/cancellation", Map.of("lines", List.of(wine.line(3))))
                .expect(202);

        long nine = 9 * PRICE * 93 / 100;
        awaitRefund(paid - nine);
        assertThat(order.total()).isEqualTo(nine);
        order.customer().awaitEmails("ORDER_REFUNDED");
    }

    @Test
    void
            a_case_gets_the_better_of_its_price_and_the_discount_in_the_quote_the_order_and_a_refund() {
        var red = merchant.addWine(9, Map.of("price", 29_000));
        var white = merchant.addWine(9, Map.of("price", 25_000));
        addRule(
                Merchant.with(
                        anyTwelveOf(red),
                        Map.of(
                                "percent",
                                20,
                                "minimumBottles",
                                4,
                                "wines",
                                Map.of(
                                        "types",
                                        List.of(),
                                        "productIds",
                                        List.of(red.id(), white.id())))));
        var caseId =
                merchant.post(
                                "/api/mixed-cases",
                                Map.of(
                                        "name",
                                        Map.of("en", "Trio"),
                                        "price",
                                        75_000,
                                        "parts",
                                        List.of(red.line(2), white.line(1))))
                        .get("id")
                        .asString();
        Map<String, Object> basket =
                Map.of(
                        "lines",
                        List.of(red.line(3), white.line(1)),
                        "cases",
                        List.of(Map.of("caseId", caseId, "quantity", 1)));

        var quote = shop.gateway().post("/api/price-quotes", null, basket).expect(200).body();
        var order = shop.newShopper().order(red, 3, basket).pay();

        assertThat(quote.at("/items/0/afterSaving").asLong()).isEqualTo(66_400);
        assertThat(order.read().at("/items/0/casePrice").asLong()).isEqualTo(66_400);
        assertThat(List.of(quote.get("total").asLong(), order.total())).containsOnly(89_600L);

        order.customer()
                .login()
                .post(order.path() + "/cancellation", Map.of("lines", List.of(red.line(1))))
                .expect(202);

        awaitRefund(89_600 - 75_000);
        assertThat(order.read().at("/items/0/casePrice").asLong()).isEqualTo(75_000);
    }

    @Test
    void staff_are_quoted_what_the_order_for_a_customer_then_costs() {
        var wine = merchant.addWine(12);
        addRule(anyTwelveOf(wine));
        var code =
                merchant.addDiscountCode(
                        1, Map.of("discount", Map.of("type", "PERCENT", "value", 7)));
        var customer = "/api/customers/" + shop.newShopper().id();
        var body = Map.of("lines", List.of(wine.line(12)), "promoCode", code);

        var quote = merchant.post(customer + "/order-quotes", body);
        var unknown =
                merchant.post(
                        customer + "/order-quotes",
                        Map.of("lines", List.of(wine.line(12)), "promoCode", "NO-SUCH-CODE"));
        var path = "/api/orders/" + merchant.post(customer + "/orders", body).get("id").asString();

        long total = 12 * PRICE * 9 / 10 * 93 / 100;
        assertThat(quote.get("total").asLong()).isEqualTo(total);
        assertThat(unknown.get("promoCodeProblem").asString()).isEqualTo("UNKNOWN");
        await().untilAsserted(() ->
                assertThat(merchant.read(path).get("total").asLong()).isEqualTo(total));
    }

    @Test
    @Tag("slow")
    void of_200_buyers_of_cases_and_singles_none_gets_a_bottle_that_is_not_there() {
        var red = merchant.addWine(120);
        var white = merchant.addWine(60);
        var parts = List.of(red.line(2), white.line(1));
        var caseId =
                merchant.post(
                                "/api/mixed-cases",
                                Map.of(
                                        "name",
                                        Map.of("en", "Trio"),
                                        "price",
                                        CASE_PRICE,
                                        "parts",
                                        parts))
                        .get("id")
                        .asString();
        var oneCase =
                Map.of("lines", parts, "cases", List.of(Map.of("caseId", caseId, "quantity", 1)));
        var buyers = shop.newShoppers(200);
        // At least one case is sold, however the race ends.
        var first = shop.newShopper().order(red, 2, oneCase);

        var orders =
                atOnce(
                        IntStream.range(0, buyers.size()).boxed().toList(),
                        i ->
                                switch (i % 4) {
                                    case 0 ->
                                            new Purchase(buyers.get(i).order(red, 1), 1, 0, PRICE);
                                    case 1 ->
                                            new Purchase(
                                                    buyers.get(i).order(white, 1), 0, 1, PRICE);
                                    default ->
                                            new Purchase(
                                                    buyers.get(i).order(red, 2, oneCase),
                                                    2,
                                                    1,
                                                    CASE_PRICE);
                                });
        var byStatus =
                Stream.concat(Stream.of(new Purchase(first, 2, 1, CASE_PRICE)), orders.stream())
                        .collect(Collectors.groupingBy(it -> it.order().status()));
        assertThat(byStatus).containsOnlyKeys("NOTPAYED", "STOCK_OUT");
        var sold = byStatus.get("NOTPAYED");
        atOnce(sold, it -> it.order().pay());

        int redsLeft = 120 - sold.stream().mapToInt(Purchase::reds).sum();
        int whitesLeft = 60 - sold.stream().mapToInt(Purchase::whites).sum();
        assertThat(List.of(redsLeft, whitesLeft)).allMatch(left -> left >= 0);
        assertThat(byStatus.get("STOCK_OUT"))
                .allMatch(it -> it.reds() > redsLeft || it.whites() > whitesLeft);
        merchant.awaitStock(red, available(redsLeft));
        merchant.awaitStock(white, available(whitesLeft));
        assertThat(merchant.read("/api/mixed-cases/" + caseId).get("available").asInt()).isZero();
        assertThat(charged()).isEqualTo(sold.stream().mapToLong(Purchase::price).sum());
    }

    private static Map<String, Object> anyTwelveOf(Wine wine) {
        return Map.of(
                "name",
                Map.of("en", "Any twelve"),
                "percent",
                10,
                "minimumBottles",
                12,
                "wines",
                Map.of("types", List.of(), "productIds", List.of(wine.id())));
    }

    /// Returns the path of the rule, which is deleted after the test.
    private String addRule(Map<String, Object> rule) {
        var path =
                "/api/discount-rules/"
                        + merchant.post("/api/discount-rules", rule).get("id").asString();
        merchant.afterTest(() -> merchant.login().delete(path).expect(204));
        return path;
    }

    private JsonNode quote(Wine wine, int bottles) {
        return shop.gateway()
                .post("/api/price-quotes", null, Map.of("lines", List.of(wine.line(bottles))))
                .expect(200)
                .body();
    }

    private record Purchase(Order order, int reds, int whites, long price) {}
}
