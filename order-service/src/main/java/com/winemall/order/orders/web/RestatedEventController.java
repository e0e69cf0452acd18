package com.winemall.order.orders.web;

import com.winemall.audit.order.RestatedEvent;
import com.winemall.audit.order.RestatedEventApi;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderBatches;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.RestController;

@RestController
class RestatedEventController implements RestatedEventApi {

    private final OrderBatches batches;

    RestatedEventController(OrderBatches batches) {
        this.batches = batches;
    }

    @Override
    public List<RestatedEvent> events(UUID id) {
        return batches
                .change(new OrderId(id), order -> order.restatements().events())
                .orElse(List.of())
                .stream()
                .map(it -> RestatedEvent.of(it.item(), it.at(), it.event()))
                .toList();
    }
}
