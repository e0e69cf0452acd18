package com.winemall.product.replenishment;

import com.winemall.contracts.product.RequestReplenishment;
import com.winemall.contracts.topic.Topics;
import com.winemall.starter.messaging.BatchListener;
import java.time.Clock;
import java.util.List;
import org.springframework.stereotype.Component;

/// Opens a failed request again when an operator redrives its dead letter.
@Component
class ReplenishmentListener extends BatchListener<RequestReplenishment> {

    private final ReplenishmentRepository replenishments;
    private final Clock clock;

    ReplenishmentListener(ReplenishmentRepository replenishments, Clock clock) {
        super(Topics.PRODUCT_REPLENISHMENTS, FailReplenishmentHandler.CONSUMER);
        this.replenishments = replenishments;
        this.clock = clock;
    }

    @Override
    protected void handle(List<RequestReplenishment> requests) {
        for (var request : requests) {
            replenishments.reopen(request.replenishmentId(), request.productId(), clock.instant());
        }
    }
}
