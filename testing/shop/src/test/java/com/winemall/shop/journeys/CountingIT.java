package com.winemall.shop.journeys;

import static com.winemall.shop.Stock.available;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.shop.Order;
import com.winemall.shop.Wine;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Counting the stock while the shop goes on")
@Tag("slow")
class CountingIT extends Journey {

    @RepeatedTest(3)
    void a_correct_count_right_after_a_handover_cancels_no_order() {
        var wine = merchant.addWine(2);
        var paid = shop.newShopper().buy(wine, 1);
        var unpaid = shop.newShopper().order(wine, 1).awaitStatus("NOTPAYED");

        handOver(paid);

        assertCountChangesNothing(wine, 1, shop.now());
        assertThat(merchant.stockOf(wine)).isEqualTo(available(0).andHeld(1));
        assertThat(unpaid.status()).isEqualTo("NOTPAYED");
    }

    @Test
    void a_correct_count_changes_nothing_right_before_or_after_a_write_off_or_a_return() {
        var wine = merchant.addWine(6);
        var order = shop.newShopper().buy(wine, 3);
        var sale = merchant.openSale(wine, 2, Map.of());

        var before = shop.now();
        merchant.post(sale.path() + "/write-offs", Map.of("quantity", 1, "reason", "Dropped"));
        refundOne(order, wine, false);
        var after = shop.now();
        assertCountChangesNothing(wine, 6, before);
        assertCountChangesNothing(wine, 4, after);

        merchant.post(order.path() + "/packing", Map.of());
        before = shop.now();
        handOver(order);
        assertCountChangesNothing(wine, 4, before);
        refundOne(order, wine, true);
        assertCountChangesNothing(wine, 3, shop.now());

        merchant.awaitStock(wine, available(2).andHeld(1));
    }

    private void handOver(Order order) {
        merchant.post(order.path() + "/readiness", Map.of());
        merchant.post(
                order.path() + "/collection",
                Map.of("code", order.read().get("pickupCode"), "identityChecked", true));
    }

    private void refundOne(Order order, Wine wine, boolean restock) {
        merchant.post(
                order.path() + "/refunds",
                Map.of("lines", List.of(wine.line(1)), "reason", "A reason", "restock", restock));
    }

    private void assertCountChangesNothing(Wine wine, int bottles, Instant at) {
        var result =
                merchant.post(
                        "/api/products/stock-updates",
                        Map.of("kind", "COUNT", "at", at, "lines", List.of(wine.line(bottles))));
        assertThat(result.findValuesAsString("outcome")).containsExactly("RECORDED");
        assertThat(result.get("wines")).isEmpty();
    }
}
