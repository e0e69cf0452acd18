package com.winemall.product.replenishment;

import com.winemall.product.replenishment.DeliveryController.DeliveryNotice;
import com.winemall.product.stock.ReceiveStockHandler;
import com.winemall.product.stock.ReceiveStockHandler.Outcome;
import java.time.Clock;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Adds a delivery of the supplier to the stock, and counts it towards the product's request. Units
/// that were not requested are stock as well.
@Component
@Transactional
class CountDeliveryHandler {

    private static final Logger log = LoggerFactory.getLogger(CountDeliveryHandler.class);

    /// A request that failed still accepts a delivery for this time: the supplier may have accepted
    /// the order although its response was lost.
    private static final Duration LATE_DELIVERY_MAX = Duration.ofDays(7);

    private final ReplenishmentRepository replenishments;
    private final ReceiveStockHandler receiving;
    private final Clock clock;

    CountDeliveryHandler(
            ReplenishmentRepository replenishments, ReceiveStockHandler receiving, Clock clock) {
        this.replenishments = replenishments;
        this.receiving = receiving;
        this.clock = clock;
    }

    Outcome handle(DeliveryNotice delivery) {
        var now = clock.instant();
        var counted = replenishments.count(delivery, now.minus(LATE_DELIVERY_MAX), now);
        switch (counted) {
            case RECEIVED ->
                    // The prefix keeps the supplier's ids apart from the references of other
                    // receipts.
                    receiving.handle(
                            delivery.productId(),
                            delivery.quantity(),
                            "supplier/" + delivery.deliveryId());
            case DUPLICATE ->
                    log.atInfo()
                            .addKeyValue("deliveryId", delivery.deliveryId())
                            .log("delivery already counted");
            case UNKNOWN_PRODUCT ->
                    log.atWarn()
                            .addKeyValue("deliveryId", delivery.deliveryId())
                            .addKeyValue("productId", delivery.productId())
                            .log("delivery for unknown product");
        }
        return counted;
    }
}
