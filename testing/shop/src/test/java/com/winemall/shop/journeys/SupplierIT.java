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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@DisplayName("Replenishing from the supplier")
@Tag("slow")
class SupplierIT extends Journey {

    private static final int REORDERED = 6;

    private final String stockManager = "cellar-" + UUID.randomUUID() + "@example.com";

    @Test
    void the_supplier_fails_twice_and_its_delivery_then_fills_the_backorders() {
        configureSupplier("/behaviour", Map.of("failNext", 2));
        configureSupplier("/production", Map.of("time", "PT1H"));
        var wine = sellOut();
        var waiting = shop.newShopper().backorder(wine);

        assertThat(retryUntil("ORDERED", wine).get("attempts").asInt()).isEqualTo(3);
        configureSupplier("/production", Map.of("time", "PT0S"));

        waiting.pay();
        merchant.awaitStock(wine, available(REORDERED - 1));
    }

    @Test
    void the_stock_manager_gets_an_email_when_the_supplier_stays_down() {
        configureSupplier("/behaviour", Map.of("down", true));
        var wine = sellOut();

        retryUntil("FAILED", wine);

        shop.awaitEmails(stockManager, "REPLENISHMENT_FAILED");
        assertThat(LoggedErrors.drain())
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

    /// Lets time pass until the request to the supplier has this status, and returns the request.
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

    private void configureSupplier(String path, Map<String, ?> change) {
        var supplier = shop.simulator("supplier");
        var before = supplier.get(path, null).expect(200).body();
        supplier.put(path, null, change).expect(200);
        merchant.afterTest(() -> supplier.put(path, null, before).expect(200));
    }
}
