package com.winemall.firstcome.batches;

import com.winemall.firstcome.pool.AdmissionAttempt;
import com.winemall.firstcome.pool.BacklogEntry;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.ProblemException;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.springframework.http.ResponseEntity;

/// A service's validation rules and responses for pool entries, which [EntryBatchHandler] applies
/// to each batch. Implementations must be thread-safe.
///
/// @param <C> the service's command for an entry that has passed its checks
public interface EntryApi<C> {

    /// How long [#handleSingle] retries an entry that waits for its turn.
    Duration RETRY_TIMEOUT = Duration.ofSeconds(3);

    /// The path of the request that enters this pool. It appears in problem details.
    String path(String poolId);

    /// Validates one entry. Called concurrently for many entries.
    ///
    /// @throws ProblemException if the entry is rejected
    C check(UUID poolId, Caller caller, BatchedEntry entry);

    /// Whether the order of arrival matters for this entry. The gateway sends the other entries in
    /// separate batches, to avoid head-of-line blocking.
    default boolean isFirstCome(C command) {
        return true;
    }

    /// Decides the validated entries of one pool, in order. When it returns, no later entry can
    /// overtake them.
    ///
    /// @return one decision for each command; it is incomplete while its commit is in progress
    List<CompletableFuture<Decision>> decide(UUID poolId, List<C> commands);

    /// Whether this entry's pool will reject every new customer once it is sold out. The gateway
    /// then lists its backlog in the next batch.
    default boolean rejectsInBulk(C command) {
        return false;
    }

    /// Rejects the backlog behind entries that were decided as [Decision.SoldOut], if the pool is
    /// still sold out. It is called only where [#rejectsInBulk] holds.
    ///
    /// @return the indexes of the rejected entries; the others will come in a later batch
    default BitSet rejectBacklog(UUID poolId, List<BacklogEntry> backlog) {
        return new BitSet();
    }

    /// Decides an entry that did not come through a gateway as a batch of one, and retries it as a
    /// gateway would.
    ///
    /// @throws ProblemException if the entry is rejected, or cannot be decided now
    default ResponseEntity<?> handleSingle(UUID poolId, C command) {
        var waited = Duration.ZERO;
        while (waited.compareTo(RETRY_TIMEOUT) < 0) {
            switch (Decision.await(decide(poolId, List.of(command)).getFirst())) {
                case Decision.Response(var response) -> {
                    return response.get();
                }
                case Decision.Rejection(var problem) -> throw problem;
                case Decision.SoldOut(var problem) -> throw problem;
                case Decision.Retry(var after, var waitsFor) -> {
                    LockSupport.parkNanos(after.toNanos());
                    waited = waitsFor == AdmissionAttempt.Wait.QUEUE ? waited.plus(after) : waited;
                }
            }
        }
        throw new ProblemException(CommonProblem.SERVICE_UNAVAILABLE, "Try again in a moment");
    }

    /// The outcome of one entry.
    sealed interface Decision {

        /// @param response the response supplier, which is called for many entries in parallel,
        ///   because it may sign a receipt. It throws a `ProblemException` for a rejection.
        record Response(Supplier<ResponseEntity<?>> response) implements Decision {}

        /// The gateway retries the entry after this delay.
        record Retry(Duration after, AdmissionAttempt.Wait waitsFor) implements Decision {}

        /// The entry is rejected.
        record Rejection(ProblemException problem) implements Decision {}

        /// The entry is valid, but nothing is left. The problem is the same for every customer.
        record SoldOut(ProblemException problem) implements Decision {}

        /// Wraps decisions that wait for no commit.
        static List<CompletableFuture<Decision>> completed(List<Decision> decisions) {
            return decisions.stream().map(CompletableFuture::completedFuture).toList();
        }

        /// Waits for the commit of a decision, and throws the exception with which it has failed.
        static Decision await(CompletableFuture<Decision> decision) {
            try {
                return decision.join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof RuntimeException cause ? cause : e;
            }
        }
    }
}
