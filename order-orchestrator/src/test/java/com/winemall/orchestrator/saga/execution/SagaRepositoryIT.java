package com.winemall.orchestrator.saga.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.orchestrator.OrchestratorServiceTest;
import com.winemall.orchestrator.OtherServices;
import com.winemall.orchestrator.saga.SagaMessage.EventReceived;
import com.winemall.orchestrator.saga.SagaMessage.ReplyReceived;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

@OrchestratorServiceTest
class SagaRepositoryIT {

    private final SagaHandler handler;
    private final SagaQueryRepository queries;
    private final TestClock clock;
    private final OtherServices mall;

    SagaRepositoryIT(SagaHandler handler, SagaQueryRepository queries, TestClock clock) {
        this.handler = handler;
        this.queries = queries;
        this.clock = clock;
        this.mall = new OtherServices(clock);
    }

    @AfterAll
    void close() {
        mall.close();
    }

    @Test
    void commands_and_outcomes_need_no_log_rows_of_their_own_and_are_read_back_unchanged(
            @Autowired JdbcClient jdbc) {
        var order = mall.anOrderWithCoupon();

        var decisions =
                handler.handle(
                        List.of(
                                new EventReceived(order),
                                new ReplyReceived(mall.reserved(order)),
                                new ReplyReceived(OtherServices.redeemed(order, 1_000)),
                                new EventReceived(mall.timedOut(order)),
                                new ReplyReceived(OtherServices.couponReturned(order)),
                                new ReplyReceived(OtherServices.released(order))));

        var entries = decisions.stream().flatMap(it -> it.orElseThrow().log().stream()).toList();
        assertThat(queries.log(order.orderId())).hasSize(12).isEqualTo(entries);
        assertThat(
                        jdbc.sql("select kind from saga_log where order_id = ? order by id")
                                .param(order.orderId().value())
                                .query(String.class)
                                .list())
                .containsExactly("PLACED", "REPLY", "REPLY", "ORDER", "REPLY", "REPLY");
    }

    @Test
    void a_saga_is_reloaded_unchanged_after_each_step(
            @Autowired SagaRepository sagas, @Autowired TransactionOperations transaction) {
        var order = mall.anOrderWithCoupon();
        var id = order.orderId();
        for (var message :
                List.of(
                        new EventReceived(order),
                        new ReplyReceived(mall.reserved(order)),
                        new ReplyReceived(OtherServices.redeemed(order, 1_000)),
                        new EventReceived(mall.timedOut(order)),
                        new ReplyReceived(OtherServices.couponReturned(order)),
                        new ReplyReceived(OtherServices.released(order)))) {
            var saga = handler.handle(List.of(message)).getFirst().orElseThrow().saga();

            var locked = transaction.execute(_ -> sagas.lock(Set.of(id)));

            assertThat(locked.get(id)).isEqualTo(saga);
            assertThat(queries.find(id).orElseThrow().saga()).isEqualTo(saga);
        }
    }

    @Test
    void a_saga_that_another_instance_has_started_is_not_overwritten(
            @Autowired SagaRepository sagas, @Autowired TransactionOperations transaction) {
        var order = mall.anOrder();
        var late = handler.handle(List.of(new EventReceived(order))).getFirst().orElseThrow();
        handler.handle(List.of(new ReplyReceived(mall.reserved(order))));
        var started = List.of(late.saga());

        assertThatThrownBy(() ->
                        transaction.executeWithoutResult(
                                _ -> sagas.store(started, List.of(), List.of(), clock.instant())))
                .isInstanceOf(ConcurrencyFailureException.class);

        assertThat(queries.find(order.orderId()).orElseThrow().saga().state())
                .isEqualTo(SagaState.ORDER_COMPLETED);
    }

    @Test
    void locking_one_saga_reuses_the_generic_plan(
            @Autowired SagaRepository sagas,
            @Autowired TransactionOperations transaction,
            @Autowired JdbcClient jdbc) {
        var order = mall.anOrder();
        handler.handle(List.of(new EventReceived(order)));
        var reused =
                jdbc.sql(
                                "select sum(generic_plans)::bigint from pg_prepared_statements where strpos(statement, ?) > 0")
                        .param("for update) as locked")
                        .query(Long.class);

        transaction.executeWithoutResult(_ -> {
            // Forgets the costs of the plans that earlier tests made for smaller tables.
            jdbc.sql("deallocate all").update();
            // The driver prepares a statement at its third execution, and PostgreSQL then makes
            // five custom plans.
            for (int i = 0; i < 10; i++) {
                sagas.lock(Set.of(order.orderId()));
            }
            long before = reused.single();

            sagas.lock(Set.of(order.orderId()));

            assertThat(reused.single()).isEqualTo(before + 1);
        });
    }

    @ParameterizedTest
    @CsvSource({"900, 5000", "1100, 6100"})
    void a_step_that_follows_within_a_second_keeps_the_deadline(long replyMillis, long dueMillis) {
        var order = mall.anOrderWithCoupon();
        handler.handle(List.of(new EventReceived(order)));

        clock.advance(Duration.ofMillis(replyMillis));
        handler.handle(List.of(new ReplyReceived(mall.reserved(order))));

        assertThat(queries.find(order.orderId()).orElseThrow().saga().dueAt())
                .isEqualTo(order.placedAt().plusMillis(dueMillis));
    }
}
