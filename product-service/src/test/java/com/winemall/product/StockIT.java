package com.winemall.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.product.ProductEvent.StockReplenished;
import com.winemall.contracts.product.StockCommand.CommitStock;
import com.winemall.contracts.product.StockCommand.ReleaseStock;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.reply.StockReply.StockBackordered;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.contracts.reply.StockReply.StockRejected;
import com.winemall.contracts.reply.StockReply.StockReleased;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.contracts.reply.StockReply.StockReturned;
import com.winemall.contracts.topic.Topics;
import com.winemall.product.stock.core.StockCommands;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;

@ProductServiceTest
class StockIT {

    private final JdbcClient jdbc;
    private final RestTestClient http;
    private final Wines wines;
    private final TestTopic<ProductCommand> commands = TestTopic.open(Topics.PRODUCT_COMMANDS);
    private final TestTopic<SagaReply> replies = TestTopic.open(Topics.ORCHESTRATOR_REPLIES);
    private final TestTopic<ProductEvent> events = TestTopic.open(Topics.PRODUCT_EVENTS);
    private final String admin = TestTokens.admin(new CustomerId(UUID.randomUUID()));

    StockIT(JdbcClient jdbc, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.wines = new Wines(http, admin);
    }

    @AfterEach
    void all_invariants_hold() {
        commands.close();
        replies.close();
        events.close();
        wines.assertInvariantsHold();
    }

    @Test
    void the_regular_audit_checks_the_orders_and_wines_that_have_changed() {
        var since = Instant.EPOCH;
        var wine = wines.add(10);
        var order = anOrder();
        commands.send(reserve(order, units(wine, 4)));
        replies.await(reply -> reply instanceof StockReserved it && it.orderId().equals(order));

        assertThat(audit("changes?since=" + since)).contains(order.toString(), wine.toString());
        assertThat(audit("changes?since=2999-01-01T00:00:00Z")).doesNotContain(order.toString());
        assertThat(audit("checks?since=" + since)).contains("true").doesNotContain("false");
        assertThat(audit("live-holds?ids=" + order)).containsOnlyOnce("orderId");
    }

    @Test
    void the_ledger_adds_up_across_a_checkpoint() {
        var wine = checkpointedWine();

        wines.receive(wine, 7, "later").expectStatus().isOk();

        assertThat(wines.stock(wine).movementsTotal()).isEqualTo(37);
        http.get()
                .uri("/api/products/{id}/movements", wine)
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .expectBody()
                .jsonPath("$.page.totalElements")
                .isEqualTo(22);
    }

    @Test
    void the_regular_audit_reads_behind_a_checkpoint_only_for_an_open_finding() {
        var wine = checkpointedWine();
        var regular = "checks?since=" + Instant.EPOCH;

        tamper(wine, "INITIAL", 1);
        try {
            assertThat(audit(regular)).doesNotContain(wine.toString());
            assertThat(audit("checks")).contains(wine + ": on hand 30, ledger 31");
            assertThat(audit(regular + "&suspects=" + wine))
                    .contains(wine + ": on hand 30, ledger 31");
        } finally {
            tamper(wine, "INITIAL", -1);
        }
    }

    @Test
    void the_regular_audit_finds_a_recent_sale_that_was_booked_wrongly() {
        var wine = wines.add(10);
        var order = anOrder();
        commands.send(reserve(order, units(wine, 4)));
        commands.send(StockCommands.commit(order, units(wine, 4)));
        replies.await(reply -> reply instanceof StockCommitted it && it.orderId().equals(order));

        tamper(wine, "SOLD", -7);
        try {
            assertThat(audit("checks?since=" + Instant.EPOCH))
                    .contains(
                            wine + ": on hand 6, ledger -1",
                            wine + ": balance -1",
                            wine + ": ledger 11, holds 4");

            jdbc.sql("update stock_hold set updated_at = '1969-01-01' where order_id = ?")
                    .param(order.value())
                    .update();
            assertThat(audit("checks?since=" + Instant.EPOCH))
                    .as("a new movement of an unchanged hold")
                    .contains(wine + ": ledger 11, holds 4");
        } finally {
            tamper(wine, "SOLD", 7);
        }
    }

    private ProductId checkpointedWine() {
        var wine = wines.add(10);
        IntStream.range(0, 20)
                .forEach(i -> wines.receive(wine, 1, "box-" + i).expectStatus().isOk());
        TestClock.RUNNING.advance(Duration.ofMinutes(1));
        await().until(() ->
                jdbc.sql("select exists (select from stock_ledger_checkpoint where product_id = ?)")
                        .param(wine.value())
                        .query(Boolean.class)
                        .single());
        return wine;
    }

    private void tamper(ProductId wine, String kind, int units) {
        jdbc.sql(
                        "update stock_movement set quantity = quantity + ? where product_id = ? and kind = ?")
                .params(units, wine.value(), kind)
                .update();
    }

    private String audit(String target) {
        return http.get()
                .uri("/audit/" + target)
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .expectStatus()
                .isOk()
                .returnResult(String.class)
                .getResponseBody();
    }

    @Test
    void stock_is_reserved_committed_and_returned() {
        var wine = wines.add(10);
        var order = anOrder();

        commands.send(reserve(order, units(wine, 4)));
        replies.await(reply -> reply instanceof StockReserved it && it.orderId().equals(order));
        assertThat(stock(wine)).isEqualTo(new Stock(10, 4, 6, 0));

        commands.send(new CommitStock(id(order, "commit"), order, List.of(units(wine, 4))));
        replies.await(reply -> reply instanceof StockCommitted it && it.orderId().equals(order));
        assertThat(stock(wine)).isEqualTo(new Stock(6, 0, 6, 0));

        commands.send(new ReturnStock(id(order, "return"), order, List.of(units(wine, 4)), null));
        replies.await(reply -> reply instanceof StockReturned it && it.orderId().equals(order));
        assertThat(stock(wine)).isEqualTo(new Stock(10, 0, 10, 0));
    }

    @Test
    void after_a_data_loss_stock_is_released_but_not_reserved() {
        var wine = wines.add(10);
        var earlier = anOrder();
        var later = anOrder();
        commands.send(reserve(earlier, units(wine, 4)));
        replies.await(reply -> reply.orderId().equals(earlier));

        jdbc.sql("delete from database_heartbeat").update();
        try {
            // Commands of one order keep their order, so the reply to the second shows that the
            // first was read.
            commands.send(reserve(later, units(wine, 1)));
            commands.send(new ReleaseStock(id(later, "release"), later, List.of(units(wine, 1))));
            commands.send(
                    new ReleaseStock(id(earlier, "release"), earlier, List.of(units(wine, 4))));
            replies.await(
                    2,
                    reply ->
                            reply instanceof StockReleased
                                    && List.of(earlier, later).contains(reply.orderId()));
        } finally {
            jdbc.sql("delete from database_data_loss").update();
        }

        assertThat(replies.messages())
                .filteredOn(reply -> reply.orderId().equals(later))
                .hasSize(1);
        assertThat(stock(wine)).isEqualTo(new Stock(10, 0, 10, 0));
    }

    @Test
    void concurrent_orders_get_each_unit_once() {
        var wine = wines.add(100);
        var orders = IntStream.range(0, 300).mapToObj(_ -> anOrder()).toList();

        orders.parallelStream().forEach(order -> commands.send(reserve(order, units(wine, 1))));

        replies.await(300, reply -> orders.contains(reply.orderId()));
        var received =
                replies.messages().stream()
                        .filter(reply -> orders.contains(reply.orderId()))
                        .toList();
        assertThat(received.stream().filter(StockReserved.class::isInstance)).hasSize(100);
        assertThat(received.stream().filter(StockRejected.class::isInstance)).hasSize(200);
        assertThat(stock(wine)).isEqualTo(new Stock(100, 100, 0, 0));
    }

    @Test
    void duplicate_commands_have_one_effect_and_the_same_reply() {
        var wine = wines.add(10);
        var order = anOrder();
        var reserve = reserve(order, units(wine, 4));

        for (int i = 0; i < 5; i++) {
            commands.send(reserve.commandId().value(), reserve);
        }

        var received = replies.await(5, reply -> reply.orderId().equals(order));
        assertThat(received.stream().distinct()).hasSize(1);
        assertThat(stock(wine)).isEqualTo(new Stock(10, 4, 6, 0));
    }

    @Test
    void a_release_before_its_reservation_wins() {
        var wine = wines.add(10);
        var order = anOrder();

        commands.send(new ReleaseStock(id(order, "release"), order, List.of(units(wine, 4))));
        replies.await(reply -> reply instanceof StockReleased it && it.orderId().equals(order));
        commands.send(reserve(order, units(wine, 4)));

        replies.await(reply -> reply instanceof StockRejected it && it.orderId().equals(order));
        assertThat(stock(wine)).isEqualTo(new Stock(10, 0, 10, 0));
    }

    @Test
    void an_old_hold_is_released_only_if_its_order_is_over(
            @Autowired InMemoryAbandonedOrderClient orders,
            @Autowired @Qualifier("lostHoldJob") PollingJob job,
            @Autowired MeterRegistry meters) {
        var wine = wines.add(3);
        var alive = anOrder();
        var lost = anOrder();
        commands.send(reserve(alive, units(wine, 1)));
        commands.send(reserve(lost, units(wine, 2)));
        replies.await(2, reply -> List.of(alive, lost).contains(reply.orderId()));
        TestClock.RUNNING.advance(Duration.ofMinutes(16));
        orders.abandon(lost);

        job.handleDue(job.batchMax());

        assertThat(stock(wine)).isEqualTo(new Stock(3, 1, 2, 0));
        assertThat(meters.get("winemall.stock.holds.overdue").gauge().value()).isOne();
        commands.send(reserve(lost, units(wine, 2)));
        replies.await(reply -> reply instanceof StockRejected it && it.orderId().equals(lost));
    }

    @Test
    void a_delivery_fills_the_backorders_in_order_and_updates_the_positions() {
        var wine = wines.add(0);
        var first = anOrder();
        var second = anOrder();
        var third = anOrder();
        for (var order : List.of(first, second, third)) {
            commands.send(reserveOrBackorder(order, units(wine, 2)));
            replies.await(
                    reply -> reply instanceof StockBackordered it && it.orderId().equals(order));
        }
        assertThat(stock(wine)).isEqualTo(new Stock(0, 0, 0, 3));

        wines.receive(wine, 3, "truck-1").expectStatus().isOk();

        replies.await(reply -> reply instanceof StockReserved it && it.orderId().equals(first));
        replies.await(reply ->
                reply instanceof StockBackordered it
                        && it.orderId().equals(second)
                        && it.position() == 1);
        replies.await(reply ->
                reply instanceof StockBackordered it
                        && it.orderId().equals(third)
                        && it.position() == 2);
        assertThat(stock(wine))
                .as("one unit is kept for the next in the queue")
                .isEqualTo(new Stock(3, 2, 0, 2));
    }

    @Test
    void a_backorder_leaves_the_free_units_for_sale() {
        var wine = wines.add(10);
        var order = anOrder();

        commands.send(reserveOrBackorder(order, units(wine, 999)));

        replies.await(reply -> reply instanceof StockBackordered it && it.orderId().equals(order));
        assertThat(stock(wine)).isEqualTo(new Stock(10, 0, 10, 1));
        http.get()
                .uri("/api/products/{id}", wine)
                .exchange()
                .expectBody()
                .jsonPath("$.available")
                .isEqualTo(10);
        wines.receive(wine, 5, "truck-7").expectStatus().isOk();
        assertThat(stock(wine))
                .as("those that come later are the queue's")
                .isEqualTo(new Stock(15, 0, 10, 1));
        assertThat(events.messages()).filteredOn(event -> isOf(wine, event)).isEmpty();
    }

    @Test
    void units_that_are_for_sale_again_are_announced_once() {
        var wine = wines.add(3);
        var orders = IntStream.range(0, 3).mapToObj(_ -> anOrder()).toList();
        orders.forEach(order -> commands.send(reserve(order, units(wine, 1))));
        replies.await(3, reply -> orders.contains(reply.orderId()));

        orders.forEach(order ->
                commands.send(
                        new ReleaseStock(id(order, "release"), order, List.of(units(wine, 1)))));
        replies.await(
                3, reply -> reply instanceof StockReleased it && orders.contains(it.orderId()));
        var again = anOrder();
        commands.send(reserve(again, units(wine, 3)));
        replies.await(reply -> reply.orderId().equals(again));
        commands.send(StockCommands.release(again, units(wine, 3)));

        var second = events.await(event -> isOf(wine, event) && event.version() == 4);
        assertThat(second)
                .isInstanceOfSatisfying(
                        StockReplenished.class,
                        event -> {
                            assertThat(event.available()).isEqualTo(3);
                            assertThat(event.title().en()).startsWith("Domaine Test Clos de Test");
                        });
        assertThat(events.messages().stream().filter(event -> isOf(wine, event)))
                .extracting(ProductEvent::version)
                .containsExactly(1L, 2L, 3L, 4L);
        assertThat(stock(wine)).isEqualTo(new Stock(3, 0, 3, 0));
    }

    @Test
    void only_a_delivery_to_empty_stock_is_announced() {
        var wine = wines.add(0);
        var other = wines.add(5);

        wines.receive(wine, 2, "truck-4").expectStatus().isOk();
        wines.receive(wine, 2, "truck-5").expectStatus().isOk();
        wines.receive(other, 2, "truck-6").expectStatus().isOk();

        var first = events.await(event -> isOf(wine, event));
        assertThat(first)
                .isInstanceOfSatisfying(
                        StockReplenished.class,
                        event -> assertThat(event.available()).isEqualTo(2));
        assertThat(events.messages()).filteredOn(event -> isOf(wine, event)).hasSize(1);
        assertThat(events.messages()).filteredOn(event -> isOf(other, event)).isEmpty();
    }

    @Test
    void a_reservation_that_leaves_units_for_sale_makes_no_event() {
        var wine = wines.add(10);
        var order = anOrder();

        commands.send(reserve(order, units(wine, 4)));
        replies.await(reply -> reply.orderId().equals(order));

        assertThat(
                        jdbc.sql("select version from stock where product_id = :id")
                                .param("id", wine.value())
                                .query(Long.class)
                                .single())
                .isZero();
        assertThat(events.messages()).filteredOn(event -> isOf(wine, event)).isEmpty();
    }

    @Test
    void the_same_delivery_counts_once_even_when_it_is_reported_many_times_at_once() {
        var wine = wines.add(0);

        IntStream.range(0, 20)
                .parallel()
                .forEach(_ -> wines.receive(wine, 5, "truck-2").expectStatus().isOk());

        assertThat(stock(wine)).isEqualTo(new Stock(5, 0, 5, 0));
    }

    @Test
    void every_movement_is_in_the_ledger() {
        var wine = wines.add(3);
        wines.receive(wine, 7, "truck-3").expectStatus().isOk();

        http.get()
                .uri("/api/products/{id}/movements", wine)
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.content[0].kind")
                .isEqualTo("RECEIVED")
                .jsonPath("$.content[0].quantity")
                .isEqualTo(7)
                .jsonPath("$.content[0].reference")
                .isEqualTo("truck-3")
                .jsonPath("$.content[1].kind")
                .isEqualTo("INITIAL")
                .jsonPath("$.page.totalElements")
                .isEqualTo(2);
    }

    @Test
    void an_impossible_command_becomes_a_dead_letter_and_the_next_one_is_handled() {
        var wine = wines.add(10);
        var sold = anOrder();
        var order = anOrder();
        commands.send(reserve(sold, units(wine, 1)));
        commands.send(new CommitStock(id(sold, "commit"), sold, List.of(units(wine, 1))));
        replies.await(reply -> reply instanceof StockCommitted it && it.orderId().equals(sold));
        try (var deadLetters = TestTopic.openDeadLetters(Topics.PRODUCT_COMMANDS, "stock")) {
            var release = new ReleaseStock(id(sold, "release"), sold, List.of(units(wine, 1)));

            commands.send(release);
            commands.send(reserve(order, units(wine, 1)));

            replies.await(reply -> reply.orderId().equals(order));
            deadLetters.await(letter -> letter.equals(release));
        }
    }

    @Test
    void only_managers_see_and_change_stock() {
        var wine = wines.add(1);
        var customer = TestTokens.customer(new CustomerId(UUID.randomUUID()));

        http.get()
                .uri("/api/products/{id}/stock", wine)
                .header("Authorization", "Bearer " + customer)
                .exchange()
                .expectStatus()
                .isForbidden();
        http.post()
                .uri("/api/products/{id}/receipts", wine)
                .contentType(MediaType.APPLICATION_JSON)
                .body("{\"quantity\":1,\"reference\":\"mine\"}")
                .exchange()
                .expectStatus()
                .isUnauthorized();
        http.get()
                .uri("/api/products/{id}/stock", UUID.randomUUID())
                .header("Authorization", "Bearer " + admin)
                .exchange()
                .expectStatus()
                .isNotFound()
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("PRODUCT_NOT_FOUND");
        assertThat(stock(wine)).isEqualTo(new Stock(1, 0, 1, 0));
    }

    @Test
    void invalid_receipts_are_rejected() {
        var wine = wines.add(1);
        List<String> bodies = new ArrayList<>();
        bodies.add("{\"quantity\":0,\"reference\":\"a\"}");
        bodies.add("{\"quantity\":-1,\"reference\":\"a\"}");
        bodies.add("{\"quantity\":1000000000,\"reference\":\"a\"}");
        bodies.add("{\"quantity\":\"two\",\"reference\":\"a\"}");
        bodies.add("{\"quantity\":1.5,\"reference\":\"a\"}");
        bodies.add("{\"quantity\":1}");
        bodies.add("{\"quantity\":1,\"reference\":\" \"}");
        bodies.add("{");

        for (var body : bodies) {
            http.post()
                    .uri("/api/products/{id}/receipts", wine)
                    .header("Authorization", "Bearer " + admin)
                    .contentType(MediaType.APPLICATION_JSON)
                    .body(body)
                    .exchange()
                    .expectStatus()
                    .isBadRequest()
                    .expectBody()
                    .jsonPath("$.code")
                    .isEqualTo("INVALID_REQUEST");
        }
        assertThat(stock(wine)).isEqualTo(new Stock(1, 0, 1, 0));
    }

    private Stock stock(ProductId wine) {
        var stock = wines.stock(wine);
        assertThat(stock.drift()).isZero();
        return new Stock(stock.onHand(), stock.held(), stock.available(), stock.waiting());
    }

    private static ReserveStock reserve(OrderId order, OrderLine... lines) {
        return StockCommands.reserve(order, null, lines);
    }

    private static ReserveStock reserveOrBackorder(OrderId order, OrderLine line) {
        return StockCommands.reserveOrBackorder(
                order, null, TestClock.now().plus(Duration.ofDays(1)), line);
    }

    private static boolean isOf(ProductId wine, ProductEvent event) {
        return event.productId().equals(wine);
    }

    private static CommandId id(OrderId order, String step) {
        return new CommandId(order + "/" + step);
    }

    private static OrderLine units(ProductId wine, int quantity) {
        return new OrderLine(wine, quantity);
    }

    private static OrderId anOrder() {
        return new OrderId(UUID.randomUUID());
    }

    private record Stock(int onHand, int held, int available, int waiting) {}
}
