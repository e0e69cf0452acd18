package com.winemall.order.sales;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.OrderId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Stored [CallOff]s, and the orders and customers of their events.
public interface CallOffs {

    /// If the event was called off before, that one keeps its message and is due again.
    void add(CallOff callOff);

    void update(CallOff callOff);

    Map<EventId, CallOff> of(Collection<EventId> events);

    default Optional<CallOff> find(EventId event) {
        return Optional.ofNullable(of(List.of(event)).get(event));
    }

    /// Skips those that another transaction has locked.
    List<CallOff> lockDue(Instant now, int max);

    /// Orders that can be cancelled now, and were not.
    Set<OrderId> cancellable(EventId event, int max);

    Progress progress(EventId event);

    /// Customers who were admitted or queued, ordered by id.
    ///
    /// @param after null for the start
    List<CustomerId> participants(EventId event, @Nullable UUID after, int max);

    /// The orders of an event.
    ///
    /// @param open not ended and not sent
    /// @param sent shipped or collected, which cannot be cancelled
    record Progress(int open, int cancelled, List<OrderId> sent) {}
}
