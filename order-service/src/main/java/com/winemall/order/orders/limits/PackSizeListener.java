package com.winemall.order.orders.limits;

import com.winemall.contracts.Message;
import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.product.ProductEvent.PackSizeChanged;
import com.winemall.contracts.topic.Topics;
import com.winemall.starter.messaging.BatchListener;
import java.util.List;
import org.springframework.stereotype.Component;

/// Updates the read model of product-service's pack sizes.
@Component
class PackSizeListener extends BatchListener<ProductEvent> {

    private final PackSizeRepository packSizes;

    PackSizeListener(PackSizeRepository packSizes) {
        super(Topics.PRODUCT_EVENTS, "pack-sizes");
        this.packSizes = packSizes;
    }

    @Override
    public boolean listensFor(Class<? extends Message> type) {
        return type == PackSizeChanged.class;
    }

    @Override
    protected void handle(List<ProductEvent> events) {
        packSizes.store(only(PackSizeChanged.class, events));
    }
}
