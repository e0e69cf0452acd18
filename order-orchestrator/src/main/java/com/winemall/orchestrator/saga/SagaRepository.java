package com.winemall.orchestrator.saga;

import com.winemall.contracts.OrderId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The repository of sagas and their logs. Locks are pessimistic row locks, held until the caller's
/// transaction ends.
public interface SagaRepository {

    /// Locks these orders' sagas in ID order, to avoid deadlocks. Orders without a saga are
    /// omitted. Archived sagas are restored.
    Map<OrderId, Saga> lock(Set<OrderId> orders);

    /// Locks sagas whose [Saga#dueAt] is not after this time, and skips those that are locked
    /// already.
    Set<OrderId> lockDue(Instant dueBy, int max);

    /// @throws org.springframework.dao.ConcurrencyFailureException if another instance stored one
    ///   of them; a retry finds it
    void insert(Collection<Saga> sagas, Instant now);

    /// The sagas must be locked.
    void update(Collection<Saga> sagas, Instant now);

    void append(List<Logged> entries);

    record Logged(OrderId orderId, LogEntry entry) {}
}
