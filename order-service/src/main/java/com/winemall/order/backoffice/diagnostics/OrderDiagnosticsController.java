package com.winemall.order.backoffice.diagnostics;

import com.winemall.starter.web.CachedValue;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderDiagnosticsController {

    private final OrderDiagnosticsRepository orders;
    private final TraceSettings traces;
    private final CachedValue<Long> pending = new CachedValue<>();

    OrderDiagnosticsController(OrderDiagnosticsRepository orders, TraceSettings traces) {
        this.orders = orders;
        this.traces = traces;
    }

    @Operation(
            summary = "Count pending orders",
            description =
                    """
                    Counts `PENDING` orders, including those whose saga has not started because their
                    `OrderPlaced` event is still in the outbox or in Kafka.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping("/api/orders/pending")
    PendingOrders pending() {
        return new PendingOrders(pending.get(orders::countPending));
    }

    /// @param id the order ID
    @Operation(
            summary = "Retrieve an order's trace",
            description =
                    """
                    Returns the distributed trace of the request that placed the order. The response is
                    empty if no trace was sampled for this ID.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping("/api/orders/{id}/trace")
    OrderTrace trace(@PathVariable UUID id) {
        return orders.traceIdOf(id)
                .map(traceId -> new OrderTrace(traceId, traces.urlOf(traceId)))
                .orElseGet(() -> new OrderTrace(null, null));
    }

    /// The orders that await their saga's first outcome.
    ///
    /// @param orders the number of orders
    record PendingOrders(long orders) {}

    /// An order's distributed trace.
    ///
    /// @param traceId the W3C trace ID; absent unless the request was sampled
    /// @param url the link to the trace; absent unless `winemall.tracing.viewer-url` is set
    record OrderTrace(@Nullable String traceId, @Nullable String url) {}
}
