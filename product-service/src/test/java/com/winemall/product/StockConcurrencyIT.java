package com.winemall.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.StockCommand;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.reply.StockReply.StockCommitRejected;
import com.winemall.contracts.reply.StockReply.StockCommitted;
import com.winemall.contracts.reply.StockReply.StockRejected;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.product.stock.StockCommandHandler;
import com.winemall.product.stock.StockRepository;
import com.winemall.product.stock.StockRepository.Snapshot;
import com.winemall.product.stock.core.StockCommands;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.transaction.support.TransactionOperations;

/// What happens between an optimistic decision and its validation.
@ProductServiceTest
class StockConcurrencyIT {

    private final StockRepository stocks;
    private final StockCommandHandler handler;
    private final TransactionOperations transaction;
    private final JdbcClient jdbc;
    private final Wines wines;

    StockConcurrencyIT(
            StockRepository stocks,
            StockCommandHandler handler,
            TransactionOperations transaction,
            JdbcClient jdbc,
            @LocalServerPort int port) {
        this.stocks = stocks;
        this.handler = handler;
        this.transaction = transaction;
        this.jdbc = jdbc;
        this.wines =
                new Wines(
                        RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build(),
                        TestTokens.admin(new CustomerId(UUID.randomUUID())));
    }

    @AfterEach
    void all_invariants_hold() {
        wines.assertInvariantsHold();
    }

    @Test
    void orders_for_a_plentiful_wine_do_not_conflict() {
        var wine = wines.add(10);
        var first = decide(reserve(wine, 4));
        var second = decide(reserve(wine, 5));

        assertThat(List.of(store(first), store(second))).containsExactly(true, true);
        assertThat(wines.stock(wine).held()).isEqualTo(9);
    }

    @Test
    void an_order_that_loses_the_race_for_one_wine_holds_none() {
        var scarce = wines.add(5);
        var plentiful = wines.add(100);
        var both =
                StockCommands.reserve(
                        anOrder(), null, new OrderLine(scarce, 3), new OrderLine(plentiful, 1));

        assertThat(replyWhenOvertaken(both, reserve(scarce, 3))).isInstanceOf(StockRejected.class);
        assertThat(wines.stock(scarce).held()).isEqualTo(3);
        assertThat(wines.stock(plentiful).held()).isZero();
    }

    @Test
    void commands_that_two_instances_handle_at_once_have_one_effect() {
        var wine = wines.add(100);
        var reserve = reserve(wine, 4);
        var commit = StockCommands.commit(reserve.orderId(), new OrderLine(wine, 4));

        assertThat(replyWhenOvertaken(reserve, reserve)).isInstanceOf(StockReserved.class);
        assertThat(replyWhenOvertaken(commit, commit)).isInstanceOf(StockCommitted.class);
        assertThat(wines.stock(wine)).isEqualTo(new Wines.Stock(wine, 96, 0, 0, 96, 0, 96, 0));
    }

    @Test
    void a_winner_whose_hold_is_released_meanwhile_is_not_sold_its_units() {
        var wine = wines.add(10);
        var line = new OrderLine(wine, 2);
        var sale = new SaleId(UUID.randomUUID());
        var paying = anOrder();
        var leaving = anOrder();
        handler.handle(List.of(StockCommands.allot(sale, wine, 6, null, 1)));
        handler.handle(
                List.of(
                        StockCommands.reserve(paying, sale, line),
                        StockCommands.reserve(leaving, sale, line)));
        var commit = StockCommands.commit(paying, line);

        assertThat(replyWhenOvertaken(commit, commit)).isInstanceOf(StockCommitted.class);
        assertThat(
                        replyWhenOvertaken(
                                StockCommands.commit(leaving, line),
                                StockCommands.release(leaving, line)))
                .isInstanceOf(StockCommitRejected.class);

        assertThat(
                        jdbc.sql("select remaining from stock_allotment where sale_id = ?")
                                .param(sale.value())
                                .query(Integer.class)
                                .single())
                .isEqualTo(4);
        assertThat(wines.stock(wine).onHand()).isEqualTo(8);
    }

    @Test
    void released_units_go_to_a_backorder_that_arrived_meanwhile() {
        var wine = wines.add(10);
        var first = reserve(wine, 4);
        handler.handle(List.of(first));

        replyWhenOvertaken(
                StockCommands.release(first.orderId(), new OrderLine(wine, 4)),
                StockCommands.reserveOrBackorder(
                        anOrder(),
                        null,
                        TestClock.now().plus(Duration.ofDays(1)),
                        new OrderLine(wine, 8)));

        assertThat(wines.stock(wine)).isEqualTo(new Wines.Stock(wine, 10, 8, 0, 2, 0, 10, 0));
    }

    @Test
    void a_change_of_the_wine_invalidates_the_decision() {
        var wine = wines.add(10);
        var decided = decide(reserve(wine, 1));

        wines.change(wine, Map.of("vintage", 2001)).expectStatus().isOk();

        assertThat(store(decided)).isFalse();
        assertThat(wines.stock(wine).held()).isZero();
    }

    /// The winner commits when the command has been decided and waits for the stock's lock.
    private Message replyWhenOvertaken(StockCommand command, StockCommand winner) {
        var overtaken =
                transaction.execute(_ -> {
                    handler.handle(List.of(winner));
                    var replies =
                            CompletableFuture.supplyAsync(() -> handler.handle(List.of(command)));
                    await().pollInSameThread().until(this::blocksAnotherTransaction);
                    return replies;
                });
        return overtaken.join().getFirst().message();
    }

    private boolean blocksAnotherTransaction() {
        return jdbc.sql(
                        "select exists (select from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid)))")
                .query(Boolean.class)
                .single();
    }

    private Snapshot decide(ReserveStock command) {
        var snapshot =
                stocks.snapshot(
                                Set.of(command.lines().getFirst().productId()),
                                Set.of(command.orderId()),
                                TestClock.now())
                        .orElseThrow();
        snapshot.batch().handle(command);
        return snapshot;
    }

    private boolean store(Snapshot snapshot) {
        return transaction.execute(_ -> snapshot.tryStore());
    }

    private static ReserveStock reserve(ProductId wine, int units) {
        return StockCommands.reserve(anOrder(), null, new OrderLine(wine, units));
    }

    private static OrderId anOrder() {
        return new OrderId(UUID.randomUUID());
    }
}
