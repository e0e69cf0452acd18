package com.winemall.product.replenishment;

import com.winemall.contracts.product.ProductEvent.ReplenishmentFailed;
import com.winemall.contracts.product.RequestReplenishment;
import com.winemall.contracts.topic.Topics;
import com.winemall.product.stock.ProductEvents;
import com.winemall.product.stock.StockRepository;
import com.winemall.starter.messaging.Outgoing;
import com.winemall.starter.messaging.deadletter.DeadLetterWriter;
import com.winemall.starter.messaging.outbox.Outbox;
import java.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Marks a request as failed. The stock manager gets an email, and operators get a dead letter with
/// which they can open the request again.
@Component
@Transactional
class FailReplenishmentHandler {

    /// The consumer named in the dead letter of a failed request. When the letter is redriven, this
    /// consumer opens the request again.
    static final String CONSUMER = "supplier";

    private static final Logger log = LoggerFactory.getLogger(FailReplenishmentHandler.class);

    private final ReplenishmentRepository replenishments;
    private final StockRepository stocks;
    private final Outbox outbox;
    private final DeadLetterWriter deadLetters;
    private final Clock clock;

    FailReplenishmentHandler(
            ReplenishmentRepository replenishments,
            StockRepository stocks,
            Outbox outbox,
            DeadLetterWriter deadLetters,
            Clock clock) {
        this.replenishments = replenishments;
        this.stocks = stocks;
        this.outbox = outbox;
        this.deadLetters = deadLetters;
        this.clock = clock;
    }

    void handle(Replenishment request, String reason) {
        // The stock is locked before the request, in the same order as when a delivery is counted.
        long version = stocks.nextVersion(request.productId());
        var now = clock.instant();
        var failure = replenishments.fail(request.id(), reason, now).orElse(null);
        if (failure == null) {
            return;
        }
        var event =
                new ReplenishmentFailed(
                        request.productId(),
                        version,
                        request.id(),
                        failure.title(),
                        request.quantity(),
                        failure.attempts(),
                        reason,
                        failure.stockManagerEmail(),
                        now);
        outbox.add(ProductEvents.outgoing(event));
        deadLetters.add(message(request), CONSUMER, reason, failure.attempts());
        request.identifyIn(log.atError())
                .addKeyValue("reason", reason)
                .log("replenishment request failed");
    }

    private static Outgoing message(Replenishment request) {
        return Outgoing.to(
                Topics.PRODUCT_REPLENISHMENTS,
                request.id() + "/request",
                new RequestReplenishment(
                        request.id(),
                        request.productId(),
                        request.quantity(),
                        request.createdAt()));
    }
}
