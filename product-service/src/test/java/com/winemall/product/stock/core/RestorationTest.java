package com.winemall.product.stock.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.audit.order.RestoreStock;
import com.winemall.contracts.AdjustedLine;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.StockCommand;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The stock of a paid order is restored. The wine had three bottles.
class RestorationTest {

    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final ProductId WINE = new ProductId(new UUID(0, 1));
    private static final OrderId ORDER = new OrderId(new UUID(1, 1));
    private static final OrderId LATER = new OrderId(new UUID(1, 2));
    private static final OrderLine TWO = new OrderLine(WINE, 2);

    private final InMemoryStocks stocks = new InMemoryStocks();

    @BeforeEach
    void stock() {
        stocks.put(WINE, 3);
    }

    @Test
    void a_sale_that_was_lost_is_made_once_more_and_only_once() {
        assertThat(restore(2).sold()).containsExactly(TWO);
        assertThat(restore(2).sold()).isEmpty();
        assertStock(1);

        handle(StockCommands.returnStock(ORDER, TWO));

        assertStock(3);
    }

    @Test
    void each_line_of_an_offer_is_restored_from_the_allotment_of_its_item() {
        var second = new ProductId(new UUID(0, 2));
        var items =
                Map.of(
                        WINE.value(),
                        new SaleId(new UUID(5, 1)),
                        second.value(),
                        new SaleId(new UUID(5, 2)));
        stocks.put(second, 3);
        stocks.inOneTransaction(
                NOON,
                batch -> {
                    items.forEach((wine, item) ->
                            batch.handle(
                                    StockCommands.allot(item, new ProductId(wine), 3, null, 1)));
                    return List.of();
                });
        var lines = List.of(new AdjustedLine(WINE, 2, 0), new AdjustedLine(second, 1, 0));

        var outcome =
                restore(
                        new RestoreStock(
                                ORDER, new CustomerId(new UUID(2, 1)), items, lines, Set.of()));

        assertThat(outcome.sold()).containsExactly(TWO, new OrderLine(second, 1));
    }

    @Test
    void a_hold_whose_commit_was_lost_is_sold() {
        handle(StockCommands.reserve(ORDER, null, TWO));

        assertThat(restore(2).sold()).containsExactly(TWO);

        assertStock(1);
    }

    @Test
    void bottles_that_were_sold_again_come_from_the_later_buyer_whose_return_then_does_nothing() {
        sell(LATER);

        assertThat(restore(2).missing()).containsExactly(new OrderLine(WINE, 1));
        assertThat(restore(2, LATER).sold()).containsExactly(TWO);
        handle(StockCommands.returnStock(LATER, TWO));

        assertStock(1);
    }

    @Test
    void a_reduction_that_one_side_has_lost_is_made_or_reported() {
        var one = new OrderLine(WINE, 1);
        sell(ORDER);

        assertThat(restore(1).reclaimed()).containsExactly(one);
        assertThat(restore(2).alreadyReturned()).containsExactly(one);

        assertStock(2);
    }

    private void sell(OrderId order) {
        handle(StockCommands.reserve(order, null, TWO));
        handle(StockCommands.commit(order, TWO));
    }

    private void assertStock(int bottles) {
        assertThat(stocks.stock(WINE).onHand()).isEqualTo(bottles);
        assertThat(stocks.stock(WINE).available()).isEqualTo(bottles);
    }

    private RestoreStock.Outcome restore(int quantity, OrderId... displaced) {
        return restore(
                new RestoreStock(
                        ORDER,
                        new CustomerId(new UUID(2, 1)),
                        Map.of(),
                        List.of(new AdjustedLine(WINE, quantity, 0)),
                        Set.of(displaced)));
    }

    private RestoreStock.Outcome restore(RestoreStock command) {
        var outcome = new AtomicReference<RestoreStock.Outcome>();
        stocks.inOneTransaction(
                NOON,
                batch -> {
                    outcome.set(batch.handle(command));
                    return List.of();
                });
        return outcome.get();
    }

    private void handle(StockCommand command) {
        stocks.inOneTransaction(NOON, batch -> List.of(batch.handle(command)));
    }
}
