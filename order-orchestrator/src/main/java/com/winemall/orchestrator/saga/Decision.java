package com.winemall.orchestrator.saga;

import com.winemall.contracts.Message;
import java.util.List;

/// The result of one message.
///
/// @param saga after the message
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
        /// The message was handled before. The pending command or the outcome is sent again.
        REPEATED,
        /// The message is passed on to another service, and the saga itself is unchanged.
        RELAYED,
        /// The saga does not wait for this message.
        STALE,
        /// The operator's request is not possible in this state.
        REFUSED
    }
}
