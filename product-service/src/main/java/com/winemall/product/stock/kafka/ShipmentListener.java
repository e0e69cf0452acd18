package com.winemall.product.stock.kafka;

import static java.util.Comparator.comparingLong;

import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderCollected;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.ShipmentUndone;
import com.winemall.contracts.topic.Topics;
import com.winemall.product.stock.OpenOrderRepository;
import com.winemall.product.stock.OpenOrderRepository.Progress;
import com.winemall.starter.messaging.BatchListener;
import com.winemall.starter.messaging.PollMode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Records which paid orders were sent or collected.
@Component
class ShipmentListener extends BatchListener<OrderEvent> {

    private static final Set<Class<? extends Message>> TYPES =
            Set.of(OrderShipped.class, OrderCollected.class, ShipmentUndone.class);

    private final OpenOrderRepository orders;

    ShipmentListener(OpenOrderRepository orders) {
        super(Topics.ORDER_EVENTS, "shipments");
        this.orders = orders;
    }

    @Override
    public PollMode pollMode() {
        return PollMode.BACKGROUND;
    }

    @Override
    public boolean listensFor(Class<? extends Message> type) {
        return TYPES.contains(type);
    }

    @Override
    protected void handle(List<OrderEvent> events) {
        // Sorted by id, so that two instances cannot deadlock.
        Map<OrderId, Progress> newest = new TreeMap<>();
        for (var event : events) {
            newest.merge(
                    event.orderId(),
                    new Progress(
                            event.orderId(),
                            event.version(),
                            !(event instanceof ShipmentUndone),
                            sentAt(event)),
                    BinaryOperator.maxBy(comparingLong(Progress::version)));
        }
        orders.store(newest.values());
    }

    private static @Nullable Instant sentAt(OrderEvent event) {
        if (event instanceof OrderShipped shipped) {
            return shipped.shippedAt();
        }
        return event instanceof OrderCollected collected ? collected.collectedAt() : null;
    }
}
