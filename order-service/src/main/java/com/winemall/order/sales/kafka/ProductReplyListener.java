package com.winemall.order.sales.kafka;

import com.winemall.contracts.Topic;
import com.winemall.contracts.Topics;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.ExtensionReply;
import com.winemall.contracts.reply.OrderReply;
import com.winemall.order.sales.AllotmentReplyHandler;
import com.winemall.order.sales.allocation.AllocationChanges;
import com.winemall.order.orders.ExtensionReplyHandler;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.PollListener;
import com.winemall.starter.messaging.Received;
import java.util.ArrayList;
import java.util.List;
import org.springframework.stereotype.Component;

@Component
class ProductReplyListener implements PollListener<OrderReply> {

    private final AllotmentReplyHandler allotments;
    private final AllocationChanges allocations;
    private final ExtensionReplyHandler extensions;

    ProductReplyListener(
            AllotmentReplyHandler allotments,
            AllocationChanges allocations,
            ExtensionReplyHandler extensions) {
        this.allocations = allocations;
        this.allotments = allotments;
        this.extensions = extensions;
    }

    @Override
    public Topic<OrderReply> topic() {
        return Topics.ORDER_REPLIES;
    }

    /// From when all replies were about allotments: another name would read the topic again.
    @Override
    public String name() {
        return "allotments";
    }

    @Override
    public List<Outgoing> onPoll(List<Received<OrderReply>> poll) {
        List<AllotmentReply> ofEvents = new ArrayList<>();
        List<ExtensionReply> ofOrders = new ArrayList<>();
        for (var received : poll) {
            switch (received.message()) {
                case AllotmentReply ofEvent -> ofEvents.add(ofEvent);
                case ExtensionReply ofOrder -> ofOrders.add(ofOrder);
            }
        }
        if (!ofEvents.isEmpty()) {
            var ofReleases = allocations.apply(ofEvents);
            allotments.handle(ofReleases);
        }
        if (!ofOrders.isEmpty()) {
            extensions.handle(ofOrders);
        }
        return List.of();
    }
}
