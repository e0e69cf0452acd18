package com.winemall.product.pos;

import com.winemall.starter.clients.api.order.DepartureLookupApi.Departure;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/// The shipments, pick-ups, returns and write-offs that order-service has recorded, whether or not
/// their messages have arrived.
public interface DepartureClient {

    /// Call it outside a transaction.
    ///
    /// @throws com.winemall.starter.web.ProblemException if order-service does not respond
    List<Departure> until(Instant time, Set<UUID> wines);
}
