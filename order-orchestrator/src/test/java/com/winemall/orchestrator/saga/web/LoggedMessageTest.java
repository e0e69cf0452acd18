package com.winemall.orchestrator.saga.web;

import static com.winemall.orchestrator.saga.SagaFixtures.NOON;
import static com.winemall.orchestrator.saga.SagaFixtures.anOrderWithCoupon;
import static com.winemall.orchestrator.saga.SagaFixtures.reserved;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.Message;
import com.winemall.orchestrator.saga.LogEntry;
import com.winemall.orchestrator.saga.PlaceOrderSaga;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.Stage;
import com.winemall.orchestrator.saga.Stage.Milestone;
import com.winemall.orchestrator.saga.Step;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LoggedMessageTest {

    private static final CommandId ID = new CommandId("command");

    /// Has the data that any message needs.
    private static final Saga SAGA =
            new Saga(
                    /* definitionVersion= */ 1,
                    anOrderWithCoupon(),
                    SagaState.ORDER_CANCELED,
                    /* startedSteps= */ List.of(),
                    /* pending= */ null,
                    /* dueAt= */ null,
                    /* lastRepliedCommand= */ null,
                    new Saga.Reservation(reserved(anOrderWithCoupon()).lines(), false, null, null),
                    /* discount= */ 0,
                    /* promoCodeMinimum= */ null,
                    /* paymentDueAt= */ NOON,
                    Saga.Cancellation.of(CancelReason.PAYMENT_TIMEOUT, null, null, NOON),
                    /* paused= */ false,
                    /* orderVersion= */ 1,
                    /* version= */ 1);

    static Stream<Stage> stages() {
        return PlaceOrderSaga.definitions().stream()
                .flatMap(it -> Stream.concat(it.stages().stream(), Stream.of(it.canceled())));
    }

    @ParameterizedTest
    @MethodSource("stages")
    void the_log_shows_what_the_saga_definition_sends(Stage stage) {
        switch (stage) {
            case Step step -> {
                var service = step.participant().service();
                assertLogged(step.state(), step.command().apply(SAGA, ID), service);
                assertLogged(
                        step.compensatingState(), step.compensation().apply(SAGA, ID), service);
            }
            case Milestone(var state, var outcome) ->
                    assertLogged(state, outcome.apply(SAGA), "order-service");
        }
    }

    private static void assertLogged(SagaState state, Message sent, String service) {
        var entry =
                new LogEntry(
                        LogEntry.Kind.RESENT,
                        state,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        NOON);

        assertThat(LoggedMessage.of(entry).orElseThrow())
                .extracting(LoggedMessage::type, LoggedMessage::service)
                .containsExactly(sent.getClass(), service);
    }
}
