package com.winemall.orchestrator.saga.execution;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import com.winemall.orchestrator.saga.Direction;
import com.winemall.orchestrator.saga.LogEntry;
import com.winemall.orchestrator.saga.LogEntry.Kind;
import com.winemall.orchestrator.saga.SagaState;
import com.winemall.orchestrator.saga.execution.SagaRepository.Logged;
import com.winemall.starter.database.jdbc.RecordMapper;
import com.winemall.starter.database.jdbc.SqlTable;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// A row of `saga_log`. A command or an outcome shares the row of the entry that caused it, which
/// saves a row and an index entry for each step.
record SagaLogRow(
        OrderId orderId,
        Instant at,
        Kind kind,
        SagaState state,
        @Nullable String step,
        @Nullable Direction direction,
        @Nullable Integer attempt,
        @Nullable CancelReason reason,
        @Nullable String note,
        @Nullable String actor,
        @Nullable String messageType,
        @Nullable String message,
        @Nullable String sentStep,
        @Nullable Direction sentDirection,
        boolean sentOutcome) {

    static final SqlTable<SagaLogRow> TABLE =
            SqlTable.of("saga_log", "order_id", RecordMapper.of(SagaLogRow.class).json("message"));

    private static final JsonMapper JSON = JsonMapper.shared();

    static List<SagaLogRow> of(List<Logged> entries) {
        List<SagaLogRow> rows = new ArrayList<>(entries.size());
        var remaining = new ArrayDeque<>(entries);
        while (!remaining.isEmpty()) {
            var first = remaining.removeFirst();
            boolean isCause = !remaining.isEmpty() && causes(first, remaining.getFirst());
            rows.add(
                    of(
                            first.orderId(),
                            first.entry(),
                            isCause ? remaining.removeFirst().entry() : null));
        }
        return rows;
    }

    private static SagaLogRow of(OrderId order, LogEntry entry, @Nullable LogEntry sent) {
        var message = entry.message();
        return new SagaLogRow(
                order,
                entry.at(),
                entry.kind(),
                entry.state(),
                entry.step(),
                entry.direction(),
                entry.attempt(),
                entry.reason(),
                entry.note(),
                entry.actor(),
                message == null ? null : Topic.nameOf(message.getClass()),
                message == null ? null : withoutAddress(message),
                sent == null ? null : sent.step(),
                sent == null ? null : sent.direction(),
                sent != null && sent.kind() == Kind.OUTCOME);
    }

    /// An outcome needs a row that the archive keeps, such as that of a reply.
    private static boolean causes(Logged first, Logged next) {
        var entry = first.entry();
        var sent = next.entry();
        return next.orderId().equals(first.orderId())
                && (sent.kind() == Kind.COMMAND
                        ? sent.state() == entry.state() && sent.at().equals(entry.at())
                        : entry.kind() == Kind.REPLY && sent.equals(entry.followingOutcome()));
    }

    /// The log is retained after an account is deleted. The order ID has its own column.
    private static String withoutAddress(Message message) {
        ObjectNode json = JSON.valueToTree(message);
        json.remove(List.of("orderId", "deliveryAddress"));
        if (json.get("purchase") instanceof ObjectNode purchase) {
            purchase.remove("deliveryAddress");
        }
        return JSON.writeValueAsString(json);
    }

    /// The inverse of [#of(List)].
    List<LogEntry> entries() {
        var received = received();
        var command = step == null || direction == null ? null : direction.commandId(orderId, step);
        var entry =
                new LogEntry(
                        kind,
                        state,
                        step,
                        direction,
                        received instanceof SagaReply reply ? reply.commandId() : command,
                        attempt,
                        reason,
                        note,
                        actor,
                        received,
                        at);
        if (sentStep != null && sentDirection != null) {
            return List.of(entry, entry.followingCommand(orderId, sentStep, sentDirection));
        }
        return sentOutcome ? List.of(entry, entry.followingOutcome()) : List.of(entry);
    }

    /// Returns null also for a message that only a newer version knows.
    private @Nullable Message received() {
        if (messageType == null || message == null) {
            return null;
        }
        Class<? extends Message> type = Topics.ORDER_EVENTS.types().get(messageType);
        if (type == null) {
            type = Topics.ORCHESTRATOR_REPLIES.types().get(messageType);
        }
        return type == null ? null : JSON.readValue(message, type);
    }
}
