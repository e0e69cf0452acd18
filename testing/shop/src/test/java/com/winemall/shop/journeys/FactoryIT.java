package com.winemall.shop.journeys;

import static com.winemall.shop.Shop.eventually;
import static com.winemall.shop.Stock.available;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.shop.LoggedErrors;
import com.winemall.shop.Wine;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@DisplayName("Replenishing from the factory")
class FactoryIT extends Journey {

    private static final int REORDERED = 6;

    private final String stockManager = "cellar-" + UUID.randomUUID() + "@example.com";

    @Test
    void the_factory_fails_twice_and_its_delivery_then_serves_the_queue() {
        tellFactory("/behaviour", Map.of("failNext", 2));
        tellFactory("/production", Map.of("time", "PT1H"));
        var wine = sellOut();
        var waiting = shop.newShopper().reserve(wine);

        assertThat(retryUntil("ORDERED", wine).get("attempts").asInt()).isEqualTo(3);
        tellFactory("/production", Map.of("time", "PT0S"));

        waiting.pay();
        merchant.awaitStock(wine, available(REORDERED - 1));
    }

    @Test
    void the_stock_manager_gets_a_mail_when_the_factory_stays_down() {
        tellFactory("/behaviour", Map.of("down", true));
        var wine = sellOut();

        retryUntil("FAILED", wine);

        shop.awaitMails(stockManager, "REPLENISHMENT_FAILED");
        assertThat(LoggedErrors.take())
                .singleElement()
                .asString()
                .endsWith("replenishment request failed");
    }

    private Wine sellOut() {
        var reordering =
                Map.of(
                        "reorderPoint",
                        0,
                        "reorderQuantity",
                        REORDERED,
                        "stockManagerEmail",
                        stockManager);
        var wine = merchant.addWine(1, reordering);
        shop.newShopper().buy(wine, 1);
        return wine;
    }

    /// Lets time pass until the request to the factory has this status, and returns the request.
    private JsonNode retryUntil(String status, Wine wine) {
        return eventually()
                .until(
                        () -> {
                            shop.advanceClock(Duration.ofSeconds(2));
                            return merchant.read("/api/replenishments?productId=" + wine.id())
                                    .at("/content/0");
                        },
                        request -> request.path("status").asString("").equals(status));
    }

    private void tellFactory(String path, Map<String, ?> change) {
        var factory = shop.simulator("factory");
        var before = factory.get(path, null).expect(200).body();
        factory.put(path, null, change).expect(200);
        merchant.afterTest(() -> factory.put(path, null, before).expect(200));
    }
}
