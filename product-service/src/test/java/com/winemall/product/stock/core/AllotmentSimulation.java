package com.winemall.product.stock.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.product.StockCommand;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReduced;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Sales, ordinary orders and backorders compete for a few bottles. Commands are repeated, late, or
/// arrive after their compensation. [StockBatch] has to give the same replies as the simple model
/// [NaiveStock]. `-Dwinemall.simulation.seeds=100000` tries more seeds,
/// `-Dwinemall.simulation.first=…` others.
class AllotmentSimulation {

    static final long SALE_PRICE = 19_000;

    private static final long SEEDS = Long.getLong("winemall.simulation.seeds", 500);
    private static final long FIRST = Long.getLong("winemall.simulation.first", 1);

    private static final int POLLS = 25;
    private static final int COMMANDS_MAX = 5;
    private static final int WINES = 2;
    private static final int SALES = 3;
    private static final int ORDERS = 12;
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");

    @Test
    void the_stock_behaves_like_a_simple_model() {
        LongStream.range(FIRST, FIRST + SEEDS).forEach(seed -> new World(seed).live());
    }

    /// An outcome that never occurs is not tested.
    @Test
    void every_outcome_occurs() {
        Set<String> occurred = new HashSet<>();

        for (long seed = FIRST; seed < FIRST + 200; seed++) {
            var world = new World(seed);
            world.live();
            occurred.addAll(world.occurred);
        }

        assertThat(occurred)
                .contains(
                        "StockAllotted",
                        "AllotmentRejected",
                        "AllotmentReduced",
                        "AllotmentReduced by some",
                        "AllotmentReturned",
                        "AllotmentReturned with a rest",
                        "StockReserved of a sale",
                        "StockRejected of a sale",
                        "StockReserved",
                        "StockRejected",
                        "StockBackordered",
                        "StockCommitted",
                        "StockCommitRejected");
    }

    private static final class World {

        private final long seed;
        private final Random random;
        private final InMemoryStocks stocks = new InMemoryStocks();
        private final NaiveStock naive = new NaiveStock();
        private final List<ReserveStock> orders;
        private final List<Object> story = new ArrayList<>();
        private final Set<String> occurred = new HashSet<>();
        private Instant now = NOON;

        private World(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
            this.orders = IntStream.range(0, ORDERS).mapToObj(this::order).toList();
            wines().forEach(wine -> {
                int units = random.nextInt(8);
                stocks.put(wine, units);
                naive.put(wine, units);
            });
        }

        private void live() {
            for (int poll = 0; poll < POLLS; poll++) {
                now = now.plusSeconds(random.nextInt(3) == 0 ? random.nextInt(400) : 1);
                story.add("— " + Duration.between(NOON, now));
                naive.passTimeTo(now);
                stocks.inOneTransaction(now, this::poll);
                adds_up();
            }
        }

        private List<Message> poll(StockBatch batch) {
            List<Message> replies = new ArrayList<>();
            int commands = random.nextInt(COMMANDS_MAX + 1);
            for (int i = 0; i < commands; i++) {
                if (random.nextInt(12) == 0) {
                    receive(batch);
                } else if (random.nextInt(20) == 0) {
                    publishOrHide(batch);
                } else {
                    replies.add(request(batch, aCommand()));
                }
            }
            return replies;
        }

        private void publishOrHide(StockBatch batch) {
            var wine = wine(random.nextInt(WINES));
            boolean isPublished = random.nextBoolean();
            story.add(wine + (isPublished ? " is published" : " is hidden"));
            batch.setForSale(wine, isPublished);
            naive.setForSale(wine, isPublished);
        }

        private void receive(StockBatch batch) {
            var wine = wine(random.nextInt(WINES));
            int units = 1 + random.nextInt(4);
            story.add(units + " of " + wine + " arrive");
            batch.receive(wine, units, "delivery " + story.size());
            naive.receive(wine, units, now);
        }

        private Message request(StockBatch batch, ProductCommand command) {
            story.add(command);
            Message reply;
            Message expected;
            switch (command) {
                case AllotmentCommand ofSale -> {
                    reply = batch.handle(ofSale);
                    expected = naive.handle(ofSale, now);
                }
                case StockCommand ofOrder -> {
                    reply = batch.handle(ofOrder);
                    expected = naive.handle(ofOrder, now);
                }
            }
            story.add(reply);
            assertThat(reply).as(this::deliver).isEqualTo(expected);
            notice(command, reply);
            return reply;
        }

        private ProductCommand aCommand() {
            if (random.nextInt(4) == 0) {
                var sale = sale(random.nextInt(SALES));
                return switch (random.nextInt(8)) {
                    case 0 -> StockCommands.returnAllotment(sale);
                    case 1 -> StockCommands.returnAllotment(sale, 1 + random.nextInt(2));
                    case 2, 3 -> StockCommands.reduce(sale, random.nextInt(3), random.nextInt(3));
                    default -> aTry(sale);
                };
            }
            var order = orders.get(random.nextInt(ORDERS));
            var line = order.lines().getFirst();
            return switch (random.nextInt(6)) {
                case 0 -> StockCommands.commit(order.orderId(), line);
                case 1 -> StockCommands.returnStock(order.orderId(), line);
                // Sold units are not released: the saga never does that.
                case 2 ->
                        naive.isSold(order.orderId())
                                ? order
                                : StockCommands.release(order.orderId(), line);
                default -> order;
            };
        }

        /// The first request is often too large; the next one is smaller.
        private AllotStock aTry(SaleId sale) {
            int attempt = 1 + random.nextInt(3);
            return StockCommands.allot(sale, wineOf(sale), 7 - 2 * attempt, SALE_PRICE, attempt);
        }

        private ReserveStock order(int number) {
            var id = new OrderId(new UUID(seed, number));
            var sale = sale(random.nextInt(SALES));
            int quantity = 1 + random.nextInt(3);
            return switch (random.nextInt(8)) {
                case 0 ->
                        StockCommands.reserve(
                                id, null, new OrderLine(wine(number % WINES), quantity));
                case 1, 2 ->
                        StockCommands.reserveOrBackorder(
                                id,
                                null,
                                NOON.plusSeconds(random.nextInt(3_000)),
                                new OrderLine(wine(number % WINES), quantity));
                case 3 ->
                        StockCommands.reserve(
                                id, sale, new OrderLine(wine(number % WINES), quantity));
                case 4 ->
                        StockCommands.reserveOrBackorder(
                                id, sale, Instant.MAX, new OrderLine(wineOf(sale), quantity));
                default -> StockCommands.reserve(id, sale, new OrderLine(wineOf(sale), quantity));
            };
        }

        private void adds_up() {
            wines().forEach(wine -> {
                var stock = stocks.stock(wine);
                assertThat(List.of(stock.onHand(), stock.held(), stock.waiting()))
                        .as(this::deliver)
                        .isEqualTo(
                                List.of(naive.onHand(wine), naive.held(wine), naive.waiting(wine)));
                assertThat(stocks.allotted(wine)).as(this::deliver).isEqualTo(naive.allotted(wine));
            });
            assertThat(stocks.announcements())
                    .as(this::deliver)
                    .containsExactlyInAnyOrderElementsOf(naive.announcements());
        }

        private void notice(ProductCommand command, Message reply) {
            var description = reply.getClass().getSimpleName();
            boolean ofSale = command instanceof ReserveStock reserve && reserve.saleId() != null;
            boolean withRest =
                    reply instanceof AllotmentReturned returned && returned.quantity() > 0;
            if (reply instanceof AllotmentReduced reduced && reduced.quantity() > 0) {
                occurred.add(description + " by some");
            }
            occurred.add(
                    description + (ofSale ? " of a sale" : "") + (withRest ? " with a rest" : ""));
        }

        private String deliver() {
            return story.stream()
                    .map(Object::toString)
                    .collect(Collectors.joining("\n", "world " + seed + "\n", ""));
        }
    }

    private static List<ProductId> wines() {
        return IntStream.range(0, WINES).mapToObj(AllotmentSimulation::wine).toList();
    }

    private static ProductId wine(int number) {
        return new ProductId(new UUID(0, number + 1));
    }

    private static SaleId sale(int number) {
        return new SaleId(new UUID(7, number));
    }

    private static ProductId wineOf(SaleId sale) {
        return wine((int) sale.value().getLeastSignificantBits() % WINES);
    }
}
