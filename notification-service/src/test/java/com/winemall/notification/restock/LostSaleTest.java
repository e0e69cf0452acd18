package com.winemall.notification.restock;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.f4b6a3.uuid.UuidCreator;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.product.ProductEvent.StockReplenished;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LostSaleTest {

    private static final Instant ORDERED = Instant.parse("2026-03-05T05:00:00Z");
    private static final Instant CANCELED = ORDERED.plusSeconds(10);

    private final CustomerId customer = new CustomerId(UUID.randomUUID());
    private final ProductId barolo = new ProductId(UUID.randomUUID());
    private final LostSale loss = new LostSale(customer, barolo, ORDERED);

    @Test
    void a_restock_before_the_order_causes_no_notice() {
        assertThat(loss.isRestockedBy(restock(ORDERED.minusMillis(1)), CANCELED)).isFalse();
        assertThat(loss.isRestockedBy(null, CANCELED)).isFalse();
    }

    @Test
    void a_restock_after_the_order_causes_a_notice_within_an_hour() {
        var hourLater = ORDERED.plus(Duration.ofHours(1));

        assertThat(loss.isRestockedBy(restock(ORDERED), hourLater.minusMillis(1))).isTrue();
        assertThat(loss.isRestockedBy(restock(ORDERED), hourLater)).isFalse();
    }

    @Test
    void the_time_of_an_order_is_in_its_id() {
        var order = new OrderId(UuidCreator.getTimeOrderedEpoch(ORDERED));

        assertThat(LostSale.of(outOfStock(order))).containsExactly(loss);
    }

    @Test
    void without_a_plausible_time_in_its_id_an_order_was_placed_when_it_was_canceled() {
        var random = new OrderId(UUID.randomUUID());
        var later = new OrderId(UuidCreator.getTimeOrderedEpoch(CANCELED.plusSeconds(1)));

        assertThat(LostSale.of(outOfStock(random)))
                .containsExactly(new LostSale(customer, barolo, CANCELED));
        assertThat(LostSale.of(outOfStock(later)))
                .containsExactly(new LostSale(customer, barolo, CANCELED));
    }

    private StockReplenished restock(Instant at) {
        return new StockReplenished(barolo, 1, LocalizedText.of("Barolo"), 5, at);
    }

    private OrderCanceled outOfStock(OrderId order) {
        return new OrderCanceled(
                order,
                3,
                customer,
                CancelReason.STOCK_OUT,
                List.of(new Shortage(barolo, LocalizedText.of("Barolo"), 2, 0)),
                null,
                null,
                CANCELED);
    }
}
