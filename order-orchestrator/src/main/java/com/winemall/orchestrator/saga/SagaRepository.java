package com.winemall.orchestrator.saga;

import com.winemall.contracts.CustomerId;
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

    /// Stores sagas and appends to their logs, in one round trip.
    ///
    /// @param changed sagas that are locked
    /// @throws org.springframework.dao.ConcurrencyFailureException if another instance has stored
    ///   one of the started sagas. The transaction must roll back, and a retry finds the saga
    void store(
            Collection<Saga> started, Collection<Saga> changed, List<Logged> entries, Instant now);

    /// Appends to the logs of locked sagas without changing the sagas.
    void appendLog(List<Logged> entries);

    /// Stores the new customer of a locked saga. [#store] writes its order only once.
    void changeCustomer(OrderId order, CustomerId customer);

    record Logged(OrderId orderId, LogEntry entry) {}
}
