package com.winemall.orchestrator.saga;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.orchestrator.saga.Saga.Pending;
import com.winemall.orchestrator.saga.SagaMessage.OperatorAction;
import com.winemall.orchestrator.saga.SagaMessage.OperatorRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The log entries of one [Transition], made from the saga as it is after the decision.
final class TransitionLog {

    private final Instant now;
    private final List<Function<Saga, LogEntry>> entries = new ArrayList<>();

    TransitionLog(Instant now) {
        this.now = now;
    }

    List<LogEntry> entries(Saga after) {
        return entries.stream().map(entry -> entry.apply(after)).toList();
    }

    void add(LogEntry.Kind kind) {
        entries.add(saga -> LogEntry.ofSaga(kind, saga, now));
    }

    void add(OrderEvent event) {
        var reason = event instanceof OrderCancelRequested request ? request.reason() : null;
        entries.add(saga -> LogEntry.ofEvent(saga, reason, event, now));
    }

    void add(OperatorRequest request) {
        var reason = request.action() == OperatorAction.CANCEL ? CancelReason.OPERATOR : null;
        var note = request.action() + ": " + request.reason();
        entries.add(saga -> LogEntry.ofOperator(saga, reason, note, request.actor(), now));
    }

    void add(Pending command) {
        entries.add(saga -> LogEntry.ofCommand(saga, command, now));
    }

    void add(SagaReply reply, @Nullable Pending command) {
        entries.add(saga -> LogEntry.ofReply(saga, command, reply, now));
    }

    void addStale(SagaReply reply) {
        entries.add(saga ->
                LogEntry.of(LogEntry.Kind.STALE_REPLY, saga, null, reply.commandId(), reply, now));
    }
}
