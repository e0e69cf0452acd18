package com.winemall.gateway.entries;

import com.winemall.gateway.problem.GatewayProblem;
import com.winemall.gateway.problem.ProblemWriter;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The result of one attempt to send an entry that has waited in the queue.
sealed interface Outcome {

    /// The service has decided.
    record Answered(EntryResponse response) implements Outcome {}

    /// The gateway refuses the entry itself.
    ///
    /// @param retryAfter null if waiting does not help
    record Refused(GatewayProblem problem, String detail, @Nullable Duration retryAfter)
            implements Outcome {}

    /// The entry cannot be decided in a batch, and goes to its service as a single request.
    ///
    /// @param hasPermit whether the rate limits have counted it
    record Alone(boolean hasPermit) implements Outcome {}

    /// The entry is sent again.
    ///
    /// @param keepsPlace false if the entry takes part in a lottery and is sent again to get the
    ///   result. It then counts as a new arrival, so that it does not start the draw before the
    ///   entries that are still in the queue have joined the lottery.
    record Again(Duration after, boolean keepsPlace) implements Outcome {}

    static Refused unavailable() {
        return new Refused(
                GatewayProblem.SERVICE_UNAVAILABLE,
                "Try again in a few seconds",
                ProblemWriter.RETRY_AFTER);
    }
}
