package com.winemall.orchestrator.saga;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.reply.SagaReply;
import com.winemall.orchestrator.OrchestratorServiceTest;
import com.winemall.orchestrator.OtherServices;
import com.winemall.orchestrator.saga.SagaMessage.EventReceived;
import com.winemall.orchestrator.saga.SagaMessage.OperatorAction;
import com.winemall.orchestrator.saga.SagaMessage.OperatorRequest;
import com.winemall.orchestrator.saga.SagaMessage.ReplyReceived;
import com.winemall.orchestrator.saga.execution.OperatorHandler;
import com.winemall.orchestrator.saga.execution.SagaHandler;
import com.winemall.orchestrator.saga.execution.SagaQueryRepository;
import com.winemall.orchestrator.saga.kafka.EarlyReplyJob;
import com.winemall.starter.messaging.Received;
import com.winemall.test.AddedColumns;
import com.winemall.test.TestClock;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.support.TransactionOperations;

/// Sagas while a newer version's migration adds columns.
@OrchestratorServiceTest
@Tag("nightly")
class AddedColumnsIT {

    private final DataSource database;
    private final SagaHandler handler;
    private final OperatorHandler operators;
    private final EarlyReplyJob earlyReplies;
    private final SagaQueryRepository queries;
    private final TransactionOperations transaction;
    private final TestClock clock;
    private final OtherServices mall;

    AddedColumnsIT(
            DataSource database,
            SagaHandler handler,
            OperatorHandler operators,
            EarlyReplyJob earlyReplies,
            SagaQueryRepository queries,
            TransactionOperations transaction,
            TestClock clock) {
        this.database = database;
        this.handler = handler;
        this.operators = operators;
        this.earlyReplies = earlyReplies;
        this.queries = queries;
        this.transaction = transaction;
        this.clock = clock;
        this.mall = new OtherServices(clock);
    }

    @AfterAll
    void close() {
        mall.close();
    }

    @Test
    void no_saga_fails_while_columns_are_added() {
        AddedColumns.assertHarmless(database, this::placeOrder);
    }

    private void placeOrder() {
        var order = mall.anOrder();
        var reply = mall.reserved(order);
        var now = clock.instant();
        var early = new Received<SagaReply>(reply.commandId().value(), reply, now, null);

        earlyReplies.park(List.of(early));
        transaction.execute(_ -> earlyReplies.removeDue(now.plusSeconds(1), 10));
        handler.handle(List.of(new EventReceived(order)));
        operators.handle(
                new OperatorRequest(order.orderId(), OperatorAction.RETRY, "Kim", "because", null));
        var decisions = handler.handle(List.of(new ReplyReceived(reply)));

        assertThat(decisions.getFirst().map(Decision::saga).map(Saga::state))
                .isEqualTo(Optional.of(SagaState.ORDER_COMPLETED));
        assertThat(queries.log(order.orderId())).hasSizeGreaterThan(3);
        assertThat(queries.find(order.orderId())).isPresent();
    }
}
