package com.winemall.order.sales;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.EventId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Stored sale events.
public interface SaleEvents {

    /// Inserts or updates events. Those that exist are locked.
    void store(Collection<SaleEvent> events);

    /// Locks events, ordered by id. Unknown ids are left out.
    Map<EventId, SaleEvent> lock(Set<EventId> ids);

    default Optional<SaleEvent> lock(EventId id) {
        return Optional.ofNullable(lock(Set.of(id)).get(id));
    }

    /// Locks events that are due, or were planned without an earmark by an older version, skipping
    /// those that another transaction has locked.
    List<SaleEvent> lockDue(Instant now, int max);

    Optional<SaleEvent> find(EventId id);

    Optional<SaleEvent> findUndeleted(EventId id);

    default Optional<SaleEvent> lockUndeleted(EventId id) {
        return lock(id).flatMap(_ -> findUndeleted(id));
    }

    /// Takes a locked event out of [#findUndeleted], [#page] and [#count].
    void markDeleted(EventId id, Instant now);

    /// Whether a customer was ever admitted or queued, as far as admissions are stored.
    boolean hasCustomers(EventId id);

    /// Those of the customers who have an order from before this time that is paid, and neither
    /// refunded nor on hold.
    Set<CustomerId> buyersBefore(Instant time, Collection<CustomerId> among);

    /// Those of the customers who have deleted their accounts.
    Set<CustomerId> formerCustomers(Collection<CustomerId> among);

    /// Whether an allocation is to pass its rest on to the event.
    boolean isHeir(EventId id);

    /// Events whose admissions are not all stored.
    List<SaleEvent> withOpenPools();

    /// Newest first.
    ///
    /// @param after id of the event before the first one; null for the start
    List<SaleEvent> page(@Nullable UUID after, long offset, int size);

    long count();

    /// Events with an order that the saga has not decided, and that may thus still take units.
    Set<EventId> withUndecidedOrders(Set<EventId> of);
}
