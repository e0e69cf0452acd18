package com.winemall.firstcome;

import com.winemall.starter.web.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.http.ResponseEntity;

/// The rules and the answers of one service for entries to its pools. [EntryBatches] applies them
/// to the entries of a crowd.
///
/// @param <C> the service's command for an entry that has passed its checks
public interface EntryApi<C> {

    /// The path of the request that enters this pool. Problem documents name it.
    String path(UUID poolId);

    /// Checks one entry. It is called for many entries in parallel.
    ///
    /// @return empty if the entry cannot be decided in a batch; the gateway then sends it as a
    ///   single request
    /// @throws com.winemall.starter.web.ProblemException if the entry is refused
    Optional<C> check(Caller caller, BatchedEntry entry);

    /// Decides about the checked entries of one pool, in their order.
    ///
    /// @return one decision for each command
    List<Decision> decide(UUID poolId, List<C> commands);

    /// What becomes of one entry.
    sealed interface Decision {

        /// @param response is called for many entries in parallel, because it may sign a receipt.
        ///   It throws a `ProblemException` for a refusal.
        record Answer(Supplier<ResponseEntity<?>> response) implements Decision {}

        /// The gateway sends the entry again after this time.
        ///
        /// @param keepsPlace see [Attempt.Again]
        record Again(Duration after, boolean keepsPlace) implements Decision {}
    }
}
