package com.winemall.orchestrator.saga.execution;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.orchestrator.saga.Decider;
import com.winemall.orchestrator.saga.Decision;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.Saga.Cancellation;
import com.winemall.orchestrator.saga.Saga.Reservation;
import com.winemall.orchestrator.saga.SagaMessage.OperatorAction;
import com.winemall.orchestrator.saga.SagaMessage.OperatorRequest;
import com.winemall.orchestrator.saga.execution.SagaRepository.Logged;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Forces a saga into a state that no message could reach, after the saga or its order has lost a
/// transaction. A missing saga is recreated.
@Component
@Transactional
public class SagaRepairHandler {

    private final SagaRepository sagas;
    private final OperatorHandler operatorHandler;
    private final Decider decider;
    private final Clock clock;

    SagaRepairHandler(
            SagaRepository sagas, OperatorHandler operatorHandler, Decider decider, Clock clock) {

        this.sagas = sagas;
        this.operatorHandler = operatorHandler;
        this.decider = decider;
        this.clock = clock;
    }

    public Optional<Saga> find(OrderId id) {
        return Optional.ofNullable(sagas.lock(Set.of(id)).get(id));
    }

    /// Ends the saga of an order that is paid and has its stock. Nothing is sent.
    ///
    /// @param lines the priced lines, used with `discount` if the saga has no prices yet
    /// @param seenVersion the version of the last outcome that the order applied
    public void markPaid(
            OrderPlaced order,
            List<PricedLine> lines,
            long discount,
            long seenVersion,
            String actor) {
        var now = clock.instant();
        var saga = findOrStart(order, now);
        var prices = new Reservation(lines, false, null, null);
        store(decider.repairAsPaid(saga, prices, discount, seenVersion, actor, now), now);
    }

    /// Cancels the saga in any state, and leaves it paused until [#compensate]. All steps are
    /// compensated then, because the saga may have lost the record of one that it took.
    ///
    /// The pause lets the caller end the order first. The saga ignores the order's request to
    /// cancel it, which would otherwise compensate only the recorded steps.
    ///
    /// @param seenVersion the version of the last outcome that the order applied
    public void cancelPaused(
            OrderPlaced order, Cancellation cancellation, long seenVersion, String actor) {
        var now = clock.instant();
        var saga = findOrStart(order, now);
        store(decider.repairAsCanceled(saga, cancellation, seenVersion, actor, now), now);
    }

    /// Sends the compensations that [#cancelPaused] has prepared.
    public void compensate(OrderId id, String actor) {
        operatorHandler.handle(
                new OperatorRequest(id, OperatorAction.RESUME, actor, Decider.REPAIR_NOTE, null));
    }

    private Saga findOrStart(OrderPlaced order, Instant now) {
        return find(order.orderId())
                .orElseGet(() -> {
                    // The first command of the new saga is not sent.
                    var started = decider.start(order, now);
                    var placed = new Logged(order.orderId(), started.log().getFirst());
                    sagas.store(List.of(started.saga()), List.of(), List.of(placed), now);
                    return started.saga();
                });
    }

    private void store(Decision decision, Instant now) {
        var saga = decision.saga();
        var entries = decision.log().stream().map(it -> new Logged(saga.orderId(), it)).toList();
        sagas.store(List.of(), List.of(saga), entries, now);
    }
}
