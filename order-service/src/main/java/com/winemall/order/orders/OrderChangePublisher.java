package com.winemall.order.orders;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.core.order.Order;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.database.commit.AfterCommit;
import com.winemall.starter.database.pubsub.ChannelListener;
import com.winemall.starter.database.pubsub.PostgresPubSub;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Notifies all instances of this service of changed orders. Listeners on this instance are called
/// directly after the commit.
@Component
class OrderChangePublisher implements ChannelListener {

    private static final String CHANNEL = "order_changed";

    private final PostgresPubSub notifications;
    private final List<OrderChangeListener> listeners;

    /// Marks this instance's own notifications.
    private final String instanceId;

    OrderChangePublisher(
            PostgresPubSub notifications, List<OrderChangeListener> listeners, IdGenerator ids) {
        this.notifications = notifications;
        this.listeners = listeners;
        this.instanceId = ids.next().toString();
    }

    /// Publishes the changed orders after the current transaction has committed.
    void publish(Collection<Order> changed) {
        if (changed.isEmpty()) {
            return;
        }
        List<Order> orders = List.copyOf(changed);
        notifications.sendToPeersAfterCommit(
                CHANNEL, orders.stream().map(this::payloadOf).toList());
        AfterCommit.run(() -> listeners.forEach(listener -> listener.changed(orders)));
    }

    private String payloadOf(Order order) {
        return order.id() + " " + order.customerId() + " " + order.version() + " " + instanceId;
    }

    @Override
    public String channel() {
        return CHANNEL;
    }

    @Override
    public void received(String payload) {
        var fields = payload.split(" ", -1);
        if (fields[fields.length - 1].equals(instanceId)) {
            return;
        }
        var id = new OrderId(UUID.fromString(fields[0]));
        var customer = new CustomerId(UUID.fromString(fields[1]));
        long version = Long.parseLong(fields[2]);
        listeners.forEach(listener -> listener.changedOnOtherInstance(id, customer, version));
    }

    @Override
    public void resync() {
        listeners.forEach(OrderChangeListener::resync);
    }
}
