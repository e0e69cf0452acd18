package com.winemall.user.guest;

import com.winemall.contracts.Message;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.topic.Topics;
import com.winemall.starter.messaging.BatchListener;
import com.winemall.starter.messaging.PollMode;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Records a guest's first order, with which the guest joins the customer list. Its payment or
/// [GuestCleanupJob] makes up for a lost event.
@Component
class GuestOrderListener extends BatchListener<OrderEvent> {

    private final GuestRepository guests;
    private final Clock clock;

    GuestOrderListener(GuestRepository guests, Clock clock) {
        super(Topics.ORDER_EVENTS, "guests");
        this.guests = guests;
        this.clock = clock;
    }

    @Override
    public PollMode pollMode() {
        return PollMode.BACKGROUND;
    }

    @Override
    public boolean listensFor(Class<? extends Message> type) {
        return type == OrderPlaced.class || type == OrderPaid.class;
    }

    @Override
    protected void handle(List<OrderEvent> events) {
        var placed = only(OrderPlaced.class, events).stream().map(OrderPlaced::customerId);
        var paid = only(OrderPaid.class, events).stream().map(OrderPaid::customerId);
        guests.markFirstOrders(Stream.concat(placed, paid).distinct().toList(), clock.instant());
    }
}
