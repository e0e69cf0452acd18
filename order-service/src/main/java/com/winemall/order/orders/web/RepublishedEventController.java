package com.winemall.order.orders.web;

import com.winemall.audit.order.RepublishedEvent;
import com.winemall.audit.order.RepublishedEventApi;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.RestController;

@RestController
class RepublishedEventController implements RepublishedEventApi {

    private final OrderChangeService orderChanges;

    RepublishedEventController(OrderChangeService orderChanges) {
        this.orderChanges = orderChanges;
    }

    @RolesAllowed("ADMIN")
    @Override
    public List<RepublishedEvent> events(UUID id) {
        return orderChanges
                .change(new OrderId(id), order -> order.republishing().events())
                .orElse(List.of())
                .stream()
                .map(it -> RepublishedEvent.of(it.item(), it.at(), it.event()))
                .toList();
    }
}
