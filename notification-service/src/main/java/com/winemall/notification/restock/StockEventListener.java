package com.winemall.notification.restock;

import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.topic.Topics;
import com.winemall.starter.messaging.BatchListener;
import java.util.List;
import org.springframework.stereotype.Component;

@Component
class StockEventListener extends BatchListener<ProductEvent> {

    private final RestockNoticeService notices;

    StockEventListener(RestockNoticeService notices) {
        super(Topics.PRODUCT_EVENTS, "restock");
        this.notices = notices;
    }

    @Override
    protected void handle(List<ProductEvent> events) {
        notices.announce(only(ProductEvent.StockReplenished.class, events));
    }
}
