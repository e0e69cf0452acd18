package com.winemall.product.stock.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReduced;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Sales are planned, changed, opened, enlarged, reduced and ended while customers place orders and
/// backorders for the same few bottles. The sales' commands are repeated and overtake each other.
class EarmarkSimulation {

    private static final long SEEDS = Long.getLong("winemall.simulation.seeds", 500);
    private static final int STEPS = 60;
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final List<ProductId> WINES =
            List.of(new ProductId(new UUID(0, 1)), new ProductId(new UUID(0, 2)));
    private static final List<SaleId> SALES =
            List.of(
                    new SaleId(new UUID(7, 1)),
                    new SaleId(new UUID(7, 2)),
                    new SaleId(new UUID(7, 3)));

    @Test
    void no_order_gets_a_bottle_of_a_planned_sale_and_none_is_lost() {
        Set<String> occurred = new HashSet<>();

        LongStream.rangeClosed(1, SEEDS).forEach(seed -> new World(seed, occurred).live());

        assertThat(occurred)
                .contains("filled later", "opened as promised", "received for it", "reduced");
    }

    private static final class World {

        private final long seed;
        private final Random random;
        private final Set<String> occurred;
        private final InMemoryStocks stocks = new InMemoryStocks();
        private final List<AllotmentCommand> sent = new ArrayList<>();
        private final List<ReserveStock> orders = new ArrayList<>();
        private Instant now = NOON;
        private int step;

        private World(long seed, Set<String> occurred) {
            this.seed = seed;
            this.random = new Random(seed);
            this.occurred = occurred;
            WINES.forEach(wine -> stocks.put(wine, random.nextInt(8)));
        }

        private void live() {
            for (step = 1; step <= STEPS; step++) {
                now = now.plusSeconds(random.nextInt(4) == 0 ? random.nextInt(400) : 1);
                if (random.nextBoolean()) {
                    aSaleActs();
                } else {
                    theShopGoesOn();
                }
                adds_up();
            }
            SALES.forEach(sale -> handle(StockCommands.returnAllotment(sale)));
            sent.forEach(this::handle);
            adds_up();
            assertThat(stocks.earmarks()).as(where()).isEmpty();
            if (!stocks.earmarkNews().isEmpty()) {
                occurred.add("filled later");
            }
        }

        /// Sends a new command, and delivers any of those sent so far.
        private void aSaleActs() {
            var sale = any(SALES);
            int quantity = 1 + random.nextInt(6);
            sent.add(
                    switch (random.nextInt(12)) {
                        case 0 -> StockCommands.returnAllotment(sale);
                        case 4 -> StockCommands.reduce(sale, random.nextInt(3), random.nextInt(3));
                        case 1, 2, 3 -> StockCommands.allot(sale, any(WINES), quantity, null, step);
                        default -> StockCommands.earmark(sale, any(WINES), quantity, step);
                    });
            var command = random.nextBoolean() ? sent.getLast() : any(sent);
            boolean isPromised =
                    command.equals(sent.getLast())
                            && command instanceof AllotStock allot
                            && stocks.earmarks().stream()
                                    .anyMatch(it ->
                                            it.saleId().equals(allot.saleId())
                                                    && it.productId().equals(allot.productId())
                                                    && it.requested() > 0
                                                    && it.units() >= allot.quantity());
            var reply = handle(command);
            if (reply instanceof AllotmentReduced reduced && reduced.quantity() > 0) {
                occurred.add("reduced");
            }
            if (isPromised) {
                assertThat(reply).as(where()).isInstanceOf(StockAllotted.class);
                occurred.add("opened as promised");
            }
        }

        private void theShopGoesOn() {
            var before = List.copyOf(stocks.earmarks());
            stocks.inOneTransaction(
                    now,
                    batch -> {
                        act(batch, any(WINES), 1 + random.nextInt(3));
                        return List.of();
                    });
            for (var earmark : before) {
                assertThat(stocks.earmarks())
                        .as(where())
                        .anyMatch(it ->
                                it.saleId().equals(earmark.saleId())
                                        && it.units() >= earmark.units());
            }
        }

        private void act(StockBatch batch, ProductId wine, int units) {
            var id = new OrderId(new UUID(seed, step));
            var line = new OrderLine(wine, units);
            switch (random.nextInt(7)) {
                case 0 -> batch.receive(wine, units, "delivery " + step);
                case 1 -> {
                    if (batch.receiveFor(any(SALES), wine, units, "delivery " + step)) {
                        occurred.add("received for it");
                    }
                }
                case 2 ->
                        order(batch, StockCommands.reserveOrBackorder(id, null, Instant.MAX, line));
                case 3 -> order(batch, StockCommands.reserve(id, any(SALES), line));
                case 4 -> order(batch, StockCommands.reserve(id, null, line));
                case 5 -> batch.correct(wine, -units, "broken", "correction " + step);
                default -> {
                    if (!orders.isEmpty()) {
                        var order = any(orders);
                        batch.handle(
                                StockCommands.release(order.orderId(), order.lines().getFirst()));
                    }
                }
            }
        }

        private void order(StockBatch batch, ReserveStock order) {
            orders.add(order);
            batch.handle(order);
        }

        private AllotmentReply handle(AllotmentCommand command) {
            return stocks.inOneTransaction(now, batch -> List.of(batch.handle(command))).getFirst();
        }

        private void adds_up() {
            for (var wine : WINES) {
                var stock = stocks.stock(wine);
                var earmarks =
                        stocks.earmarks().stream()
                                .filter(it -> it.productId().equals(wine))
                                .toList();
                int earmarked = earmarks.stream().mapToInt(Earmark::units).sum();
                assertThat(stock.held())
                        .as(where())
                        .isEqualTo(stocks.heldByOrders(wine) + stocks.allotted(wine) + earmarked)
                        .isLessThanOrEqualTo(stock.onHand());
                if (earmarks.stream().anyMatch(it -> it.missing() > 0)) {
                    assertThat(stock.available()).as(where()).isZero();
                }
            }
        }

        private <T> T any(List<T> of) {
            return of.get(random.nextInt(of.size()));
        }

        private String where() {
            return "seed " + seed + ", step " + step;
        }
    }
}
