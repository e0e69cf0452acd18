package com.winemall.shop.journeys;

import static com.winemall.shop.Wine.PRICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@DisplayName("Quoted delivery costs")
class QuotesIT extends Journey {

    @Test
    void wines_for_a_box_are_quoted_with_what_they_add_to_its_delivery() {
        var prices = List.of(Map.of("upTo", 2, "cost", 3_000), Map.of("cost", 7_000));
        var zone =
                Map.of(
                        "name",
                        "Mainland",
                        "countries",
                        List.of("KR"),
                        "postalCodes",
                        List.of(),
                        "prices",
                        prices);
        merchant.changeSettings(
                "delivery", it -> it.set("zones", JsonMapper.shared().valueToTree(List.of(zone))));
        var wine = merchant.addWine(9);
        var address =
                Map.of(
                        "recipient",
                        "Kim",
                        "postalCode",
                        "04524",
                        "line1",
                        "7 Vine Road",
                        "phone",
                        "010-0000-0000");
        var paid =
                shop.newShopper()
                        .order(
                                wine,
                                1,
                                Map.of(
                                        "fulfilment",
                                        Map.of("type", "DELIVERY", "address", address)))
                        .pay();
        var two = Map.of("lines", List.of(wine.line(2)));

        var ofOne =
                merchant.post(
                        paid.path() + "/addition-quotes", Map.of("lines", List.of(wine.line(1))));
        var ofTwo = merchant.post(paid.path() + "/addition-quotes", two);
        var added =
                "/api/orders/"
                        + merchant.post(paid.path() + "/additions", two).get("id").asString();

        assertThat(ofOne.get("total").asLong()).isEqualTo(PRICE);
        assertThat(ofTwo.get("total").asLong()).isEqualTo(2 * PRICE + 4_000);
        await().untilAsserted(() ->
                assertThat(merchant.read(added).get("total")).isEqualTo(ofTwo.get("total")));
    }

    @Test
    void a_release_has_the_total_of_each_quantity_with_an_unavoidable_delivery() {
        merchant.changeSettings("delivery", it -> it.put("cost", 3_000).put("freeFrom", 30_000));
        merchant.changeSettings("pickup", it -> it.put("offered", false));

        var sale =
                merchant.planSale(
                        merchant.addWine(9),
                        9,
                        shop.now().plus(Duration.ofDays(1)),
                        Map.of("price", 10_000, "perCustomer", 3));

        assertThat(merchant.read(sale.path()).get("totals").valueStream().map(JsonNode::asLong))
                .containsExactly(13_000L, 23_000L, 30_000L);
    }
}
