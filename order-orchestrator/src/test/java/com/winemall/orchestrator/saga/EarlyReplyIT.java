package com.winemall.orchestrator.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.orchestrator.OpenTransaction;
import com.winemall.orchestrator.OrchestratorServiceTest;
import com.winemall.orchestrator.OtherServices;
import com.winemall.starter.database.jdbc.SqlArrays;
import com.winemall.test.LockWaits;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;

/// In another shop, a reply arrived before the commit of the row that it replied to. The consumer
/// stopped, and 160 orders stayed pending.
///
/// Here, commands are sent after the commit. A reply can still arrive before its saga, for example
/// after a redrive or a restored backup. It is stored until the saga exists, and does not block
/// others.
@OrchestratorServiceTest
class EarlyReplyIT {

    private static final int ORDERS = 160;

    private final JdbcClient jdbc;
    private final DataSource database;
    private final TestClock clock;
    private final RestTestClient http;
    private final OtherServices mall;

    EarlyReplyIT(JdbcClient jdbc, DataSource database, TestClock clock, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.database = database;
        this.clock = clock;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.mall = new OtherServices(clock);
    }

    @AfterAll
    void close() {
        mall.close();
    }

    /// The transaction that starts the sagas is still open when the replies arrive.
    @Test
    void replies_to_160_sagas_that_are_not_committed_yet_do_not_block_others() {
        var orders = orders();
        var bystander = mall.bringTo(SagaState.CHECK_STOCK, mall.anOrder());

        try (var _ = OpenTransaction.startingTheSagaOf(orders.getFirst(), database)) {
            mall.publish(orders.getFirst());
            await().until(() -> LockWaits.exist(jdbc));
            orders.stream().skip(1).parallel().forEach(mall::publish);
            orders.parallelStream().forEach(order -> mall.reply(mall.reserved(order)));
            mall.reply(mall.reserved(bystander));

            await().until(() -> parked() == ORDERS);
            mall.awaitOutcome(bystander, OrderCompleted.class);
            assertThat(sagasOf(orders)).as("no saga is visible").isEmpty();
            assertThat(mall.commandsAbout(orders))
                    .as("no command leaves before the commit")
                    .isZero();
        }

        mall.awaitOutcomeOfEach(orders, OrderCompleted.class);
        nothingIsLeftOf(orders);
    }

    /// The events of the orders arrive after the replies.
    @Test
    void replies_that_arrive_before_the_events_of_160_orders_are_used_later() {
        var orders = orders();
        orders.parallelStream().forEach(order -> mall.reply(mall.reserved(order)));
        await().until(() -> parked() == ORDERS);

        orders.parallelStream().forEach(mall::publish);

        mall.awaitOutcomeOfEach(orders, OrderCompleted.class);
        nothingIsLeftOf(orders);
    }

    @Test
    void an_early_reply_that_is_delivered_again_is_stored_once() {
        var order = mall.anOrder();
        var reply = mall.reserved(order);
        mall.reply(reply);
        mall.reply(reply);
        // When this one is stored, the earlier ones of the same partition are handled.
        mall.reply("again", reply);
        await().until(() -> parked() == 2);

        mall.publish(order);
        mall.awaitCommand(order, ReserveStock.class);
        mall.reply("asked", reply);

        mall.awaitOutcomes(3, order, OrderCompleted.class);
        assertThat(mall.outcomes(order).stream().distinct()).hasSize(1);
        nothingIsLeftOf(List.of(order));
    }

    /// It has not delayed other replies.
    @Test
    void a_reply_whose_saga_never_starts_becomes_a_dead_letter() {
        var never = mall.anOrder();
        mall.reply("stray", mall.reserved(never));
        await().until(() -> parked() == 1);
        mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());
        assertThat(mall.deadReplies(never.key())).isEmpty();

        clock.advance(Duration.ofMinutes(10).plusMillis(1));

        await().pollInSameThread().until(() -> !mall.deadReplies(never.key()).isEmpty());
        var letter = mall.deadReplies(never.key()).getFirst();
        assertThat(TestTopic.header(letter, "ce_id")).isEqualTo("stray");
        assertThat(TestTopic.header(letter, "dlt_topic")).isEqualTo("orchestrator.replies");
        assertThat(TestTopic.header(letter, "dlt_reason"))
                .contains("no saga for order " + never.orderId());
        awaitNoneParked();
        mall.bringTo(SagaState.ORDER_COMPLETED, mall.anOrder());
    }

    // Helpers.

    private List<OrderPlaced> orders() {
        return Stream.generate(mall::anOrder).limit(ORDERS).toList();
    }

    private void nothingIsLeftOf(List<OrderPlaced> orders) {
        assertThat(sagasOf(orders))
                .hasSize(orders.size())
                .containsOnly(SagaState.ORDER_COMPLETED.name());
        awaitNoneParked();
        assertThat(mall.deadLettersAbout(orders)).isZero();
        http.get()
                .uri("/actuator/health/liveness")
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.status")
                .isEqualTo("UP");
    }

    private List<String> sagasOf(Collection<OrderPlaced> orders) {
        return jdbc.sql("select state from saga where order_id = any(:orders::uuid[])")
                .param("orders", SqlArrays.texts(orders, OrderPlaced::orderId))
                .query(String.class)
                .list();
    }

    /// The polling job sends the replies before it commits their deletion.
    private void awaitNoneParked() {
        await().untilAsserted(() -> assertThat(parked()).isZero());
    }

    private int parked() {
        return jdbc.sql("select count(*) from early_reply").query(Integer.class).single();
    }
}
