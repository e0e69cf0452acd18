package com.winemall.orchestrator.saga.persistence;

import com.winemall.contracts.OrderId;
import com.winemall.orchestrator.saga.Direction;
import com.winemall.orchestrator.saga.LogEntry;
import com.winemall.orchestrator.saga.LogEntry.Kind;
import com.winemall.orchestrator.saga.SagaRepository.Logged;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A row of `saga_log`. A command or an outcome shares the row of the entry that caused it, which
/// saves a row and an index entry for each step.
record SagaLogRow(
        OrderId orderId,
        LogEntry entry,
        @Nullable String sentStep,
        @Nullable Direction sentDirection,
        boolean sentOutcome) {

    static List<SagaLogRow> of(List<Logged> entries) {
        List<SagaLogRow> rows = new ArrayList<>(entries.size());
        for (var next : entries) {
            if (!rows.isEmpty() && rows.getLast().isCauseOf(next)) {
                rows.add(rows.removeLast().with(next.entry()));
            } else {
                rows.add(new SagaLogRow(next.orderId(), next.entry(), null, null, false));
            }
        }
        return rows;
    }

    /// The inverse of [#of].
    List<LogEntry> entries() {
        if (sentStep != null && sentDirection != null) {
            return List.of(entry, entry.followingCommand(orderId, sentStep, sentDirection));
        }
        return sentOutcome ? List.of(entry, entry.followingOutcome()) : List.of(entry);
    }

    private SagaLogRow with(LogEntry sent) {
        return new SagaLogRow(
                orderId, entry, sent.step(), sent.direction(), sent.kind() == Kind.OUTCOME);
    }

    /// An outcome needs a row that the archive keeps, such as that of a reply.
    private boolean isCauseOf(Logged next) {
        if (sentStep != null || sentOutcome || !next.orderId().equals(orderId)) {
            return false;
        }
        var sent = next.entry();
        return sent.kind() == Kind.COMMAND
                ? sent.state() == entry.state() && sent.at().equals(entry.at())
                : entry.kind() == Kind.REPLY && sent.equals(entry.followingOutcome());
    }
}
