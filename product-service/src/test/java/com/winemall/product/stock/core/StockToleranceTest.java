package com.winemall.product.stock.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.product.StockCommand;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StockToleranceTest {

    private static final ProductId WINE = new ProductId(new UUID(1, 1));
    private static final int FREE_MAX = 16;

    @Test
    void plentiful_stock_tolerates_any_number_that_leaves_a_unit() {
        var stock = stock(100, null);

        outcome(stock, List.of(StockCommands.reserve(order(1), null, new OrderLine(WINE, 4))));

        assertThat(stock.tolerance()).isEqualTo(new Stock.Tolerance(5, Long.MAX_VALUE));
    }

    @Test
    void every_tolerated_number_of_free_units_gives_the_same_outcome() {
        for (int seed = 0; seed < 2_000; seed++) {
            var random = new Random(seed);
            var commands = Stream.generate(() -> command(random)).limit(random.nextInt(7)).toList();
            var reorder =
                    random.nextBoolean() ? new ReorderPolicy(random.nextInt(-1, 8), 12) : null;
            int free = random.nextInt(FREE_MAX);
            var read = stock(free, reorder);

            var decided = outcome(read, commands);

            var tolerance = read.tolerance();
            assertThat((long) free)
                    .as("seed %d", seed)
                    .isBetween(tolerance.freeMin(), tolerance.freeMax());
            for (int other = (int) tolerance.freeMin();
                    other <= Math.min(tolerance.freeMax(), FREE_MAX);
                    other++) {
                assertThat(outcome(stock(other, reorder), commands))
                        .as("seed %d, %d free", seed, other)
                        .isEqualTo(decided);
            }
        }
    }

    private static StockCommand command(Random random) {
        var order = order(random.nextInt(3));
        var line = new OrderLine(WINE, random.nextInt(1, 6));
        return switch (random.nextInt(4)) {
            case 0 -> StockCommands.reserve(order, null, line);
            case 1 -> StockCommands.reserveOrBackorder(order, null, Instant.MAX, line);
            case 2 -> StockCommands.commit(order, line);
            default -> StockCommands.returnStock(order, line);
        };
    }

    private static List<Object> outcome(Stock stock, List<StockCommand> commands) {
        var batch = new StockBatch(Instant.EPOCH, List.of(stock), List.of(), List.of(), List.of());
        var replies = commands.stream().map(command -> batch.handle(command)).toList();
        return List.of(
                replies,
                List.copyOf(batch.changedHolds()),
                batch.movements(),
                batch.events(),
                batch.soldOut(),
                batch.reorderNeeds(),
                stock.onHandChange(),
                stock.heldChange(),
                stock.openUnits());
    }

    private static Stock stock(int free, @Nullable ReorderPolicy reorder) {
        return new Stock(
                WINE,
                InMemoryStocks.TITLE,
                InMemoryStocks.PRICE,
                free,
                0,
                0,
                0,
                true,
                0,
                0,
                reorder);
    }

    private static OrderId order(int number) {
        return new OrderId(new UUID(2, number));
    }
}
