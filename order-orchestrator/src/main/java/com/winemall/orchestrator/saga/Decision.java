package com.winemall.orchestrator.saga;

import com.winemall.contracts.Message;
import java.util.List;

/// The immutable result of applying one message to a saga.
///
/// @param saga the resulting saga
/// @param messages commands and outcomes to send
/// @param log entries to append to the saga's log
public record Decision(Saga saga, Verdict verdict, List<Message> messages, List<LogEntry> log) {

    public Decision {
        messages = List.copyOf(messages);
        log = List.copyOf(log);
    }

    public boolean changed() {
        return verdict == Verdict.CHANGED;
    }

    public enum Verdict {
        CHANGED,
        /// The message is a duplicate. The pending command or the outcome is resent.
        DUPLICATE,
        /// The message is relayed to another service, and the saga is unchanged.
        RELAYED,
        /// The saga is not waiting for this message.
        STALE,
        /// The operator's request is not possible in this state.
        REJECTED
    }
}
