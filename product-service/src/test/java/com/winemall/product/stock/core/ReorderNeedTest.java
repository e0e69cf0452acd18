package com.winemall.product.stock.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.product.ProductEvent.StockDepleted;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReorderNeedTest {

    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final ProductId ALMAVIVA = new ProductId(new UUID(0, 1));
    private static final ReorderNeed TWELVE_MORE = new ReorderNeed(ALMAVIVA, 12);

    @Test
    void stock_at_or_below_the_reorder_point_is_a_shortfall() {
        assertThat(batchAfterReserving(2, stockOf(5, new ReorderPolicy(3, 12))).reorderNeeds())
                .containsExactly(TWELVE_MORE);
        assertThat(batchAfterReserving(1, stockOf(5, new ReorderPolicy(3, 12))).reorderNeeds())
                .isEmpty();
    }

    @Test
    void there_is_a_shortfall_when_an_order_is_rejected() {
        assertThat(batchAfterReserving(6, stockOf(5, new ReorderPolicy(-1, 12))).reorderNeeds())
                .containsExactly(TWELVE_MORE);
    }

    @Test
    void there_is_a_shortfall_when_an_order_has_to_wait() {
        var batch = batchOf(stockOf(0, new ReorderPolicy(-1, 12)));

        batch.handle(reserve(1, WhenOutOfStock.BACKORDER));

        assertThat(batch.reorderNeeds()).containsExactly(TWELVE_MORE);
    }

    @Test
    void a_backorder_is_no_shortfall_while_bottles_are_free() {
        for (int free : List.of(1, 6, 10)) {
            var batch = batchOf(stockOf(free, new ReorderPolicy(10, 500)));

            batch.handle(reserve(WhenOutOfStock.BACKORDER, new OrderLine(ALMAVIVA, 999)));

            assertThat(batch.reorderNeeds()).as(free + " bottles are free").isEmpty();
            assertThat(batch.soldOut()).as("the advertisement goes on").isEmpty();
            assertThat(batch.events()).isEmpty();
        }
    }

    @Test
    void selling_the_last_unit_while_there_are_backorders_is_a_shortfall() {
        var batch =
                batchOf(
                        new Stock(
                                ALMAVIVA,
                                InMemoryStocks.TITLE,
                                1,
                                2,
                                0,
                                1,
                                2,
                                true,
                                1,
                                0,
                                new ReorderPolicy(-1, 12)));

        batch.handle(reserve(2, WhenOutOfStock.CANCEL));

        assertThat(batch.reorderNeeds()).containsExactly(TWELVE_MORE);
    }

    @Test
    void changing_a_product_with_free_bottles_and_backorders_is_no_shortfall() {
        var backordered =
                new Stock(
                        ALMAVIVA,
                        InMemoryStocks.TITLE,
                        1,
                        2,
                        0,
                        1,
                        2,
                        true,
                        1,
                        0,
                        new ReorderPolicy(-1, 12));

        assertThat(reviewed(backordered).reorderNeeds()).isEmpty();
    }

    @Test
    void selling_the_last_one_alone_is_no_shortfall_without_a_reorder_point() {
        assertThat(batchAfterReserving(5, stockOf(5, new ReorderPolicy(-1, 12))).reorderNeeds())
                .isEmpty();
    }

    @Test
    void without_a_reorder_quantity_there_is_no_shortfall() {
        assertThat(batchAfterReserving(6, stockOf(5, null)).reorderNeeds()).isEmpty();
    }

    @Test
    void unchanged_stock_is_no_shortfall() {
        assertThat(batchOf(stockOf(0, new ReorderPolicy(3, 12))).reorderNeeds()).isEmpty();
    }

    @Test
    void stock_is_low_after_its_reorder_point_was_raised() {
        assertThat(reviewed(stockOf(3, new ReorderPolicy(3, 12))).reorderNeeds())
                .containsExactly(TWELVE_MORE);
        assertThat(reviewed(stockOf(4, new ReorderPolicy(3, 12))).reorderNeeds()).isEmpty();
        assertThat(reviewed(stockOf(0, new ReorderPolicy(-1, 12))).reorderNeeds()).isEmpty();
    }

    @Test
    void backorders_without_a_replenishment_are_a_shortfall() {
        var backordered =
                new Stock(
                        ALMAVIVA,
                        InMemoryStocks.TITLE,
                        1,
                        0,
                        0,
                        1,
                        0,
                        true,
                        1,
                        0,
                        new ReorderPolicy(-1, 12));

        assertThat(reviewed(backordered).reorderNeeds()).containsExactly(TWELVE_MORE);
    }

    @Test
    void only_the_missing_wines_of_an_order_are_a_shortfall() {
        var barolo = new ProductId(new UUID(0, 2));
        var enough =
                new Stock(
                        barolo,
                        InMemoryStocks.TITLE,
                        1,
                        9,
                        0,
                        0,
                        0,
                        true,
                        0,
                        0,
                        new ReorderPolicy(-1, 7));
        var batch = batchOf(stockOf(0, new ReorderPolicy(-1, 12)), enough);

        batch.handle(
                reserve(
                        WhenOutOfStock.CANCEL,
                        new OrderLine(ALMAVIVA, 1),
                        new OrderLine(barolo, 1)));

        assertThat(batch.reorderNeeds()).containsExactly(TWELVE_MORE);
    }

    @Test
    void a_depletion_is_published_once() {
        var batch = batchAfterReserving(5, stockOf(5, null));

        assertThat(batch.events())
                .containsExactly(new StockDepleted(ALMAVIVA, 1, InMemoryStocks.NAME, NOON));
        assertThat(batchAfterReserving(1, stockOf(0, null)).events()).isEmpty();
    }

    private static StockBatch batchAfterReserving(int quantity, Stock stock) {
        var batch = batchOf(stock);
        batch.handle(reserve(quantity, WhenOutOfStock.CANCEL));
        return batch;
    }

    private static StockBatch reviewed(Stock stock) {
        var batch = batchOf(stock);
        batch.review(ALMAVIVA);
        return batch;
    }

    private static StockBatch batchOf(Stock... stocks) {
        return new StockBatch(NOON, List.of(stocks), List.of(), List.of(), List.of());
    }

    private static Stock stockOf(int units, @Nullable ReorderPolicy reorder) {
        return new Stock(ALMAVIVA, InMemoryStocks.TITLE, 1, units, 0, 0, 0, true, 0, 0, reorder);
    }

    private static ReserveStock reserve(int quantity, WhenOutOfStock whenOutOfStock) {
        return reserve(whenOutOfStock, new OrderLine(ALMAVIVA, quantity));
    }

    private static ReserveStock reserve(WhenOutOfStock whenOutOfStock, OrderLine... lines) {
        return new ReserveStock(
                new CommandId("reserve"),
                new OrderId(new UUID(0, 7)),
                new CustomerId(new UUID(0, 8)),
                List.of(lines),
                whenOutOfStock,
                null,
                NOON.plus(Duration.ofDays(1)),
                null);
    }
}
