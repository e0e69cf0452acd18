package com.winemall.product;

import static com.winemall.product.stock.core.StockCommands.allot;
import static com.winemall.product.stock.core.StockCommands.commit;
import static com.winemall.product.stock.core.StockCommands.earmark;
import static com.winemall.product.stock.core.StockCommands.release;
import static com.winemall.product.stock.core.StockCommands.reserve;
import static com.winemall.product.stock.core.StockCommands.reserveOrBackorder;
import static com.winemall.product.stock.core.StockCommands.returnAllotment;
import static com.winemall.product.stock.core.StockCommands.returnStock;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.product.ProductEvent.StockReplenished;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.reply.AllotmentReply.AllotmentRejected;
import com.winemall.contracts.reply.AllotmentReply.AllotmentReturned;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import com.winemall.contracts.reply.OrderReply;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.reply.StockReply.StockBackordered;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.contracts.reply.StockReply.StockRejected;
import com.winemall.contracts.reply.StockReply.StockReleased;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.contracts.reply.StockReply.StockReturned;
import com.winemall.contracts.topic.Topics;
import com.winemall.product.stock.StockCommandHandler;
import com.winemall.product.stock.core.StockCommands;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;

/// Allotments of sales, over Kafka and PostgreSQL.
@ProductServiceTest
class AllotmentIT {

    private static final long PRICE = 19_000;

    private final JdbcClient jdbc;
    private final RestTestClient http;
    private final Wines wines;
    private final StockCommandHandler handler;
    private final TestTopic<ProductCommand> commands = TestTopic.open(Topics.PRODUCT_COMMANDS);
    private final TestTopic<SagaReply> replies = TestTopic.open(Topics.ORCHESTRATOR_REPLIES);
    private final TestTopic<OrderReply> orderReplies = TestTopic.open(Topics.ORDER_REPLIES);
    private final TestTopic<ProductEvent> news = TestTopic.open(Topics.PRODUCT_EVENTS);
    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));
    private final SaleId sale = new SaleId(UUID.randomUUID());

    AllotmentIT(JdbcClient jdbc, StockCommandHandler handler, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.handler = handler;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.wines = new Wines(http, admin);
    }

    @AfterEach
    void all_invariants_hold() {
        commands.close();
        replies.close();
        orderReplies.close();
        news.close();
        wines.assertInvariantsHold();
    }

    @Test
    void a_sale_sells_its_units_and_returns_the_rest() {
        var wine = wines.add(10);
        commands.send(allot(sale, wine, 8, PRICE, 1));
        assertThat(orderReplies.await(StockAllotted.class::isInstance))
                .isEqualTo(
                        new StockAllotted(
                                allot(sale, wine, 8, PRICE, 1).commandId(),
                                sale,
                                8,
                                PRICE,
                                wines.title(wine),
                                750));
        assertThat(stock(wine)).isEqualTo(new Stock(10, 8, 8, 2));

        var order = anOrder();
        commands.send(reserve(order, sale, units(wine, 3)));
        assertThat(replies.await(reply -> reply.orderId().equals(order)))
                .isInstanceOfSatisfying(
                        StockReserved.class,
                        it -> assertThat(it.lines().getFirst().unitPrice()).isEqualTo(PRICE));
        assertThat(stock(wine)).isEqualTo(new Stock(10, 8, 5, 2));
        commands.send(commit(order, units(wine, 3)));
        replies.await(reply -> reply instanceof StockCommitted it && it.orderId().equals(order));
        assertThat(stock(wine)).isEqualTo(new Stock(7, 5, 5, 2));
        assertThat(fact()).isEqualTo(new Fact(true, 8, 5, 0, 3, 0));

        commands.send(returnAllotment(sale));
        assertThat(orderReplies.await(AllotmentReturned.class::isInstance))
                .isEqualTo(new AllotmentReturned(returnAllotment(sale).commandId(), sale, 5));
        assertThat(stock(wine)).isEqualTo(new Stock(7, 0, 0, 7));
        assertThat(fact()).isEqualTo(new Fact(false, 8, 0, 0, 3, 5));

        commands.send(returnStock(order, units(wine, 3)));
        replies.await(reply -> reply instanceof StockReturned it && it.orderId().equals(order));
        assertThat(stock(wine)).isEqualTo(new Stock(10, 0, 0, 10));
        assertThat(fact()).isEqualTo(new Fact(false, 8, 0, 0, 0, 5));
    }

    @Test
    void a_planned_sale_gets_what_is_received_for_it_ahead_of_the_backorders() {
        var wine = wines.add(3);
        commands.send(
                reserveOrBackorder(
                        anOrder(), null, TestClock.now().plusSeconds(600), units(wine, 4)));
        replies.await(reply -> reply instanceof StockBackordered it && it.productId().equals(wine));
        var planned = earmark(sale, wine, 8, 1);

        commands.send(planned);
        orderReplies.await(new StockEarmarked(planned.commandId(), sale, 3)::equals);
        assertThat(available(wine)).isZero();
        wines.receiveFor(sale, wine, 7, "pallet").expectStatus().isOk();
        wines.receiveFor(sale, wine, 7, "pallet").expectStatus().isOk();
        orderReplies.await(new StockEarmarked(planned.commandId(), sale, 10)::equals);
        assertThat(stock(wine)).isEqualTo(new Stock(10, 10, 10, 0));
        http.get()
                .uri("/audit/sale-units?limit=1000")
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .expectBody()
                .jsonPath("$[?(@.saleId == '%s')].earmarked".formatted(sale))
                .isEqualTo(10);

        handler.handle(List.of(allot(sale, wine, 8, PRICE, 2)));
        handler.handle(List.of(allot(sale, wine, 9, PRICE, 3)));
        assertThat(fact()).isEqualTo(new Fact(true, 9, 9, 0, 0, 0));
        handler.handle(List.of(returnAllotment(sale), planned));
        assertThat(stock(wine)).isEqualTo(new Stock(10, 4, 0, 6));
    }

    @Test
    void a_receipt_for_a_sale_that_does_not_sell_the_wine_counts_nothing() {
        var wine = wines.add(3);
        handler.handle(List.of(earmark(sale, wines.add(1), 1, 1)));

        for (var other : List.of(sale, new SaleId(UUID.randomUUID()))) {
            wines.receiveFor(other, wine, 7, "pallet")
                    .expectStatus()
                    .isEqualTo(409)
                    .expectBody()
                    .jsonPath("$.code")
                    .isEqualTo("SALE_NOT_PLANNED");
        }

        assertThat(stock(wine)).isEqualTo(new Stock(3, 0, 0, 3));
    }

    @Test
    void the_rest_of_a_sale_goes_to_the_other_sale_once_and_not_to_backorders() {
        var wine = wines.add(10);
        var targetRelease = new SaleId(UUID.randomUUID());
        handler.handle(List.of(allot(sale, wine, 6, PRICE, 1), earmark(targetRelease, wine, 4, 1)));
        handler.handle(
                List.of(
                        reserveOrBackorder(
                                anOrder(),
                                null,
                                TestClock.now().plusSeconds(600),
                                units(wine, 1))));
        var command =
                new ReturnAllotment(
                        returnAllotment(sale).commandId(), sale, targetRelease, null, null);

        var first = handler.handle(List.of(command)).getFirst().message();
        var repeated = handler.handle(List.of(command)).getFirst().message();

        assertThat(first)
                .isEqualTo(new AllotmentReturned(command.commandId(), sale, 6, 10))
                .isEqualTo(repeated);
        assertThat(stock(wine)).isEqualTo(new Stock(10, 10, 10, 0));
    }

    @Test
    void the_rest_goes_on_sale_if_the_other_sale_has_ended() {
        var wine = wines.add(10);
        var targetRelease = new SaleId(UUID.randomUUID());
        handler.handle(List.of(allot(sale, wine, 6, PRICE, 1), earmark(targetRelease, wine, 4, 1)));

        handler.handle(
                List.of(
                        returnAllotment(targetRelease),
                        new ReturnAllotment(
                                returnAllotment(sale).commandId(),
                                sale,
                                targetRelease,
                                null,
                                null)));

        assertThat(stock(wine)).isEqualTo(new Stock(10, 0, 0, 10));
    }

    @Test
    void an_allotment_uses_the_current_list_price() {
        var wine = wines.add(10);

        commands.send(allot(sale, wine, 8, null, 1));

        assertThat(orderReplies.await(StockAllotted.class::isInstance))
                .isInstanceOfSatisfying(
                        StockAllotted.class, it -> assertThat(it.price()).isEqualTo(45_000));
    }

    @Test
    void duplicate_commands_of_sales_have_one_effect_and_the_same_reply() {
        var wine = wines.add(10);
        var tooMany = allot(sale, wine, 11, PRICE, 1);
        var allot = allot(sale, wine, 8, PRICE, 2);

        for (int i = 0; i < 3; i++) {
            commands.send(tooMany);
            commands.send(allot);
        }
        orderReplies.await(6, it -> it.key().equals(sale.toString()));
        assertThat(stock(wine)).isEqualTo(new Stock(10, 8, 8, 2));
        for (int i = 0; i < 3; i++) {
            commands.send(returnAllotment(sale));
            commands.send(allot);
        }

        orderReplies.await(12, it -> it.key().equals(sale.toString()));
        assertThat(orderReplies.messages())
                .filteredOn(it -> it.key().equals(sale.toString()))
                .containsOnly(
                        new AllotmentRejected(tooMany.commandId(), sale, 11, 10),
                        new StockAllotted(
                                allot.commandId(), sale, 8, PRICE, wines.title(wine), 750),
                        new AllotmentReturned(returnAllotment(sale).commandId(), sale, 8));
        assertThat(stock(wine)).isEqualTo(new Stock(10, 0, 0, 10));
    }

    @Test
    void a_return_before_its_allotment_wins() {
        var wine = wines.add(10);

        commands.send(returnAllotment(sale));
        orderReplies.await(AllotmentReturned.class::isInstance);
        commands.send(allot(sale, wine, 8, PRICE, 1));

        assertThat(orderReplies.await(AllotmentRejected.class::isInstance))
                .isEqualTo(
                        new AllotmentRejected(
                                allot(sale, wine, 8, PRICE, 1).commandId(), sale, 8, 0));
        assertThat(stock(wine)).isEqualTo(new Stock(10, 0, 0, 10));
    }

    @Test
    void concurrent_orders_get_the_sales_units_once_and_duplicates_get_the_same_replies() {
        var wine = wines.add(150);
        commands.send(allot(sale, wine, 100, PRICE, 1));
        orderReplies.await(StockAllotted.class::isInstance);
        var orders = IntStream.range(0, 1_000).mapToObj(_ -> anOrder()).collect(toSet());
        List<ReserveStock> reservations =
                orders.stream().map(order -> reserve(order, sale, units(wine, 1))).toList();

        commands.sendAll(reservations);
        var first = replies.await(1_000, reply -> orders.contains(reply.orderId()));
        commands.sendAll(reservations);
        var all = replies.await(2_000, reply -> orders.contains(reply.orderId()));

        assertThat(first).filteredOn(StockReserved.class::isInstance).hasSize(100);
        assertThat(first).filteredOn(StockRejected.class::isInstance).hasSize(900);
        assertThat(all.stream().distinct()).hasSize(1_000);
        assertThat(stock(wine)).isEqualTo(new Stock(150, 100, 0, 50));
        assertThat(fact()).isEqualTo(new Fact(true, 100, 0, 100, 0, 0));
    }

    @Test
    void units_of_released_holds_return_to_their_sale() {
        var wine = wines.add(5);
        commands.send(allot(sale, wine, 5, PRICE, 1));
        orderReplies.await(StockAllotted.class::isInstance);
        var first = anOrder();
        commands.send(reserve(first, sale, units(wine, 5)));
        replies.await(reply -> reply.orderId().equals(first));

        commands.send(StockCommands.release(first, units(wine, 5)));

        await().untilAsserted(() -> assertThat(stock(wine)).isEqualTo(new Stock(5, 5, 5, 0)));
        assertThat(available(wine)).as("in the shop").isZero();
        assertThat(fact()).isEqualTo(new Fact(true, 5, 5, 0, 0, 0));

        var second = anOrder();
        commands.send(reserve(second, sale, units(wine, 5)));
        replies.await(reply -> reply instanceof StockReserved it && it.orderId().equals(second));
        assertThat(news.messages()).noneMatch(it -> isReturned(it, wine));
    }

    @Test
    void a_sale_that_ends_under_load_sells_or_returns_each_unit_once() {
        var wine = wines.add(60);
        commands.send(allot(sale, wine, 60, PRICE, 1));
        orderReplies.await(StockAllotted.class::isInstance);
        var orders = IntStream.range(0, 100).mapToObj(_ -> anOrder()).toList();

        IntStream.range(0, 100)
                .parallel()
                .forEach(i -> {
                    if (i == 30) {
                        commands.send(returnAllotment(sale));
                    }
                    commands.send(reserve(orders.get(i), sale, units(wine, 1)));
                });

        var returned = orderReplies.await(AllotmentReturned.class::isInstance);
        var decided = replies.await(100, reply -> orders.contains(reply.orderId()));
        var reserved = decided.stream().filter(StockReserved.class::isInstance).toList();
        assertThat(returned)
                .isInstanceOfSatisfying(
                        AllotmentReturned.class,
                        it -> assertThat(it.quantity() + reserved.size()).isEqualTo(60));
        assertThat(stock(wine)).isEqualTo(new Stock(60, reserved.size(), 0, 60 - reserved.size()));

        orders.forEach(order -> commands.send(release(order, units(wine, 1))));
        replies.await(
                100, reply -> reply instanceof StockReleased it && orders.contains(it.orderId()));
        assertThat(stock(wine)).isEqualTo(new Stock(60, 0, 0, 60));
    }

    @Test
    void the_rest_of_a_sale_goes_to_the_backorders_and_then_on_sale() {
        var wine = wines.add(5);
        commands.send(allot(sale, wine, 5, PRICE, 1));
        orderReplies.await(StockAllotted.class::isInstance);
        var waiting = anOrder();
        commands.send(
                reserveOrBackorder(
                        waiting, null, TestClock.now().plus(Duration.ofDays(1)), units(wine, 2)));
        replies.await(
                reply -> reply instanceof StockBackordered it && it.orderId().equals(waiting));

        commands.send(returnAllotment(sale));

        replies.await(reply -> reply instanceof StockReserved it && it.orderId().equals(waiting));
        assertThat(news.await(it -> isReturned(it, wine)))
                .isInstanceOfSatisfying(
                        StockReplenished.class, it -> assertThat(it.available()).isEqualTo(3));
        assertThat(stock(wine)).isEqualTo(new Stock(5, 2, 0, 3));
    }

    /// Simulates several instances that handle polls of different partitions at the same time.
    @Test
    void concurrent_polls_sell_no_unit_twice_and_do_not_deadlock()
            throws InterruptedException, ExecutionException {
        var other = new SaleId(UUID.randomUUID());
        var wine = wines.add(40);
        var otherWine = wines.add(40);
        handler.handle(
                List.of(allot(sale, wine, 30, PRICE, 1), allot(other, otherWine, 20, PRICE, 1)));
        var start = new CountDownLatch(1);

        List<Future<List<Outgoing>>> polls = new ArrayList<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int poll = 0; poll < 10; poll++) {
                boolean reversed = poll % 2 == 0;
                List<ReserveStock> orders =
                        IntStream.range(0, 20)
                                .mapToObj(i ->
                                        (i % 2 == 0) == reversed
                                                ? reserve(anOrder(), sale, units(wine, 1))
                                                : reserve(anOrder(), other, units(otherWine, 1)))
                                .toList();
                polls.add(
                        threads.submit(() -> {
                            start.await();
                            return handler.handle(orders);
                        }));
            }
            start.countDown();
        }

        int reserved = 0;
        for (var poll : polls) {
            for (var reply : poll.get()) {
                reserved += reply.message() instanceof StockReserved ? 1 : 0;
            }
        }
        assertThat(reserved).isEqualTo(50);
        assertThat(stock(wine)).isEqualTo(new Stock(40, 30, 0, 10));
        assertThat(stock(otherWine)).isEqualTo(new Stock(40, 20, 0, 20));
    }

    private Stock stock(ProductId wine) {
        var stock = wines.stock(wine);
        assertThat(stock.drift()).isZero();
        return new Stock(stock.onHand(), stock.held(), stock.allotted(), stock.available());
    }

    private int available(ProductId wine) {
        return http.get()
                .uri("/api/products/{id}", wine)
                .exchange()
                .expectStatus()
                .isOk()
                .returnResult(Offered.class)
                .getResponseBody()
                .available();
    }

    /// The facts about the sale for the shop's audit.
    private Fact fact() {
        var id = sale.value();
        var before = new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits() - 1);
        return http.get()
                .uri("/audit/allotments?after={before}&limit=1", before)
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .expectStatus()
                .isOk()
                .returnResult(Fact[].class)
                .getResponseBody()[0];
    }

    private static OrderLine units(ProductId wine, int quantity) {
        return new OrderLine(wine, quantity);
    }

    private static OrderId anOrder() {
        return new OrderId(UUID.randomUUID());
    }

    private record Stock(int onHand, int held, int allotted, int available) {}

    private record Offered(int available) {}

    private record Fact(boolean open, int quantity, int free, int held, int sold, int returned) {}

    private static boolean isReturned(ProductEvent event, ProductId wine) {
        return event instanceof StockReplenished && event.productId().equals(wine);
    }
}
