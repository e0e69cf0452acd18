package com.winemall.product.stock;

import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.topic.Topic;
import com.winemall.contracts.topic.Topics;
import com.winemall.starter.messaging.Outgoing;

public final class ProductEvents {

    private ProductEvents() {}

    /// Derives the message id from the event, so that consumers can recognise a duplicate.
    public static Outgoing outgoing(ProductEvent event) {
        var id = event.productId() + "/" + Topic.nameOf(event.getClass()) + "/" + event.version();
        return Outgoing.to(Topics.PRODUCT_EVENTS, id, event);
    }
}
