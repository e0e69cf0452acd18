package com.winemall.orchestrator.saga;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.PricedLine;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.orchestrator.saga.Saga.Cancellation;
import com.winemall.orchestrator.saga.Saga.Reservation;
import com.winemall.orchestrator.saga.SagaMessage.OperatorAction;
import com.winemall.orchestrator.saga.SagaMessage.OperatorRequest;
import com.winemall.orchestrator.saga.SagaRepository.Logged;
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

    /// Consumers ignore an outcome unless its version exceeds every version already published.
    private static final int LOST_VERSIONS_MAX = 1_000;

    private static final String REPAIR_NOTE = "repair of a finding of the audit";

    private final SagaRepository sagas;
    private final OperatorHandler operatorHandler;
    private final Decider decider;
    private final SagaTimes times;
    private final Clock clock;

    SagaRepairHandler(
            SagaRepository sagas,
            OperatorHandler operatorHandler,
            Decider decider,
            SagaTimes times,
            Clock clock) {
        this.sagas = sagas;
        this.operatorHandler = operatorHandler;
        this.decider = decider;
        this.times = times;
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
        var saga =
                reset(findOrStart(order, now), seenVersion)
                        .repairedAsPaid(new Reservation(lines, now, false, null, null), discount);
        var entry = LogEntry.ofOperator(saga, null, "REPAIR: " + REPAIR_NOTE, actor, now);
        store(saga, List.of(entry), now);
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
        var paused = reset(findOrStart(order, now), seenVersion);
        var transition = new Transition(paused, decider.definitionOf(paused), times, now);
        transition
                .log()
                .add(
                        new OperatorRequest(
                                order.orderId(), OperatorAction.CANCEL, actor, REPAIR_NOTE, null));
        transition.cancel(cancellation);
        var decision = transition.changed();
        store(decision.saga(), decision.log(), now);
    }

    /// Sends the compensations that [#cancelPaused] has prepared.
    public void compensate(OrderId id, String actor) {
        operatorHandler.handle(
                new OperatorRequest(id, OperatorAction.RESUME, actor, REPAIR_NOTE, null));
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

    private List<String> allSteps(Saga saga) {
        return decider.definitionOf(saga).steps().stream()
                .filter(step -> step.kind() != Step.Kind.CHECK && step.condition().test(saga))
                .map(Step::name)
                .toList();
    }

    private Saga reset(Saga saga, long seenVersion) {
        long version = Math.max(saga.version(), seenVersion) + LOST_VERSIONS_MAX;
        return saga.resetForRepair(allSteps(saga), version);
    }

    private void store(Saga saga, List<LogEntry> log, Instant now) {
        var entries = log.stream().map(entry -> new Logged(saga.orderId(), entry)).toList();
        sagas.store(List.of(), List.of(saga), entries, now);
    }
}
