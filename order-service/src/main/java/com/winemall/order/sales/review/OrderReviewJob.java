package com.winemall.order.sales.review;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.payments.PaymentProvider;
import com.winemall.order.orders.core.payments.PaymentProvider.CardFound;
import com.winemall.order.orders.core.payments.PaymentSteps;
import com.winemall.starter.jobs.LeasedJob;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Fetches the card of a paid order from the provider, compares the order with the others of its
/// release, and holds all that match. An order is compared after its commit, so of two that are
/// paid at the same moment, at least one finds the other.
@Component
class OrderReviewJob extends LeasedJob<ReviewRepository.Due> {

    private static final Logger log = LoggerFactory.getLogger(OrderReviewJob.class);

    /// The limit is low, because the payments of the same release need the provider more urgently.
    private static final int CALLS_MAX = 8;

    private static final Duration LEASE = Duration.ofSeconds(30);

    private final ReviewRepository reviews;
    private final PaymentSteps.StoredPayments payments;
    private final PaymentProvider provider;
    private final OrderChangeService orderChanges;

    OrderReviewJob(
            ReviewRepository reviews,
            PaymentSteps.StoredPayments payments,
            PaymentProvider provider,
            OrderChangeService orderChanges,
            Clock clock) {
        super("order-reviews", CALLS_MAX, LEASE, clock);
        this.reviews = reviews;
        this.payments = payments;
        this.provider = provider;
        this.orderChanges = orderChanges;
    }

    @Override
    public String dueCondition() {
        return "(select min(due_at) from order_review) <= :now";
    }

    @Override
    protected List<ReviewRepository.Due> lease(Instant now, Instant until, int max) {
        return reviews.lease(now, until, max);
    }

    @Override
    protected Object idOf(ReviewRepository.Due due) {
        return due.orderId();
    }

    /// The other attributes are compared even while the provider does not respond.
    @Override
    protected void call(ReviewRepository.Due due) {
        boolean isCardKnown = due.isCardKnown() || lookUpCard(due);
        holdRelated(due.orderId());
        if (isCardKnown) {
            reviews.complete(due);
        }
    }

    private boolean lookUpCard(ReviewRepository.Due due) {
        var payment = payments.find(due.orderId()).orElse(null);
        if (payment == null || payment.capturedAt() == null) {
            // The row becomes due again when the order is paid.
            return true;
        }
        var response =
                payment.isOffline() ? new CardFound(null) : provider.cardOf(payment.charge());
        if (response instanceof CardFound(var fingerprint)) {
            reviews.storeCard(due, fingerprint);
            return true;
        }
        log.atWarn()
                .addKeyValue("orderId", due.orderId())
                .log("card lookup failed; will be retried");
        return false;
    }

    private void holdRelated(OrderId order) {
        Set<OrderId> related = new HashSet<>(reviews.relatedTo(order));
        if (!related.isEmpty()) {
            related.add(order);
            orderChanges.changeAll(
                    related,
                    batch ->
                            reviews.uncleared(related)
                                    .forEach(id -> batch.get(id).holds().holdForReview()));
        }
    }
}
