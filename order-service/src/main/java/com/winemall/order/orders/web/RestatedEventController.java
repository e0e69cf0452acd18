package com.winemall.order.orders.web;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderBatches;
import com.winemall.starter.audit.RestatedEvent;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/// Provides the events from which missing mails are written. order-orchestrator calls it with the
/// token of the operator who runs the repair; the gateway has no route to it.
@RestController
class RestatedEventController {

    private final OrderBatches batches;

    RestatedEventController(OrderBatches batches) {
        this.batches = batches;
    }

    /// The list is empty if there is no such order.
    @GetMapping("/repairs/order-events/{id}")
    List<RestatedEvent> events(@PathVariable UUID id) {
        return batches
                .change(new OrderId(id), order -> order.restatements().events())
                .orElse(List.of())
                .stream()
                .map(it -> RestatedEvent.of(it.item(), it.at(), it.event()))
                .toList();
    }
}
