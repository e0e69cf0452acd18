package com.winemall.order.orders.payments;

import com.winemall.order.orders.CheckoutGroupCommitter;
import com.winemall.order.orders.OrderWatcherRegistry;
import com.winemall.order.orders.ResponseTimeoutPolicy;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PayOrder;
import com.winemall.order.orders.core.payments.PayOrder.Outcome;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentProvider.ActionRequired;
import com.winemall.order.orders.core.payments.PaymentProvider.AmountMismatch;
import com.winemall.order.orders.core.payments.PaymentProvider.Authorized;
import com.winemall.order.orders.core.payments.PaymentProvider.AutoCaptured;
import com.winemall.order.orders.core.payments.PaymentProvider.Declined;
import com.winemall.order.orders.core.payments.PaymentProvider.NotProcessed;
import com.winemall.order.orders.core.payments.PaymentProvider.Rejected;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OrderSettings;
import com.winemall.order.orders.core.rules.PaymentRules;
import com.winemall.order.shop.TermsVersionResolver;
import io.github.resilience4j.bulkhead.Bulkhead;
import io.github.resilience4j.bulkhead.BulkheadRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Starts a payment: sets the order to PAYING and authorises the money. Then the saga commits the
/// stock, and [PaymentJob] captures the money, unless the provider captures automatically. Both
/// later steps are driven by the database, so they happen even if this instance crashes.
@Component
public class PayOrderHandler {

    /// Bridges the moments in which a queue at the gateway leaves permits of the bulkhead unused.
    private static final Duration QUEUE_MEMORY = Duration.ofSeconds(30);

    private final CheckoutGroupCommitter groupCommitter;
    private final OrderWatcherRegistry watchers;
    private final ResponseTimeoutPolicy timeouts;
    private final PaymentJob paymentJob;
    private final PaymentResponseHandler responseHandler;
    private final Supplier<OrderSettings> settings;
    private final TermsVersionResolver termsVersions;
    private final Clock clock;
    private final Bulkhead bulkhead;
    private volatile Instant lastQueuedAt = Instant.EPOCH;

    PayOrderHandler(
            CheckoutGroupCommitter groupCommitter,
            OrderWatcherRegistry watchers,
            ResponseTimeoutPolicy timeouts,
            PaymentJob paymentJob,
            PaymentResponseHandler responseHandler,
            Supplier<OrderSettings> settings,
            TermsVersionResolver termsVersions,
            BulkheadRegistry bulkheads,
            Clock clock) {
        this.groupCommitter = groupCommitter;
        this.watchers = watchers;
        this.timeouts = timeouts;
        this.paymentJob = paymentJob;
        this.responseHandler = responseHandler;
        this.settings = settings;
        this.termsVersions = termsVersions;
        this.clock = clock;
        this.bulkhead = bulkheads.bulkhead("payments");
    }

    /// Handles the customer's HTTP request, whose response waits a few seconds for the capture.
    public Outcome handle(PayOrder command) {
        return handle(command, timeouts.payment());
    }

    /// Waits a few seconds for a permit of the bulkhead. When many customers pay at once, the
    /// payments queue here, before they start. Otherwise each payment would set its order to
    /// PAYING, find the provider's bulkhead full, and have to set the order back.
    ///
    /// @param captureWait how long to wait for the capture once the money is authorised
    public Outcome handle(PayOrder command, Duration captureWait) {
        if (bulkhead.getMetrics().getAvailableConcurrentCalls() == 0) {
            queue(command);
        }
        if (!bulkhead.tryAcquirePermission()) {
            return new Outcome.Busy();
        }
        try (var permit = new Permit()) {
            var terms = termsVersions.resolve(null);
            return groupCommitter
                    .change(
                            command.orderId(),
                            command.customerId(),
                            it -> start(it, command, terms))
                    .map(attempt -> pay(command, attempt, permit, captureWait))
                    .orElseGet(Outcome.NotFound::new);
        }
    }

    /// Returns whether payments have lately had to wait for others at this instance.
    public boolean hasQueue() {
        return clock.instant().isBefore(lastQueuedAt.plus(QUEUE_MEMORY));
    }

    /// Protects the order's deadline, which may pass during the wait.
    private void queue(PayOrder command) {
        lastQueuedAt = clock.instant();
        groupCommitter.change(
                command.orderId(),
                command.customerId(),
                it -> {
                    it.payment().queued();
                    return it.order();
                });
    }

    /// An API client can pay an order that has had no checkout, and therefore has no terms yet.
    private static Attempt start(LockedOrder locked, PayOrder command, @Nullable String terms) {
        var payment = locked.payment().start(command.token(), command.expectedTotal());
        if (payment.isPresent() && terms != null) {
            locked.acceptTerms(terms);
        }
        return new Attempt(locked.order(), payment.orElse(null));
    }

    private Outcome pay(PayOrder command, Attempt attempt, Permit permit, Duration captureWait) {
        var payment = attempt.payment();
        if (payment == null) {
            return rejection(attempt.order())
                    .or(() ->
                            PaymentRules.totalIncreaseRejection(
                                    attempt.order(), command.expectedTotal()))
                    .map(Outcome.class::cast)
                    .orElseGet(Outcome.Busy::new);
        }
        try (var watch =
                watchers.watch(attempt.order(), order -> order.status() != OrderStatus.PAYING)) {
            var response = paymentJob.steps().authorizeOrRecover(payment);
            var order = responseHandler.handle(payment, response).orElse(attempt.order());
            // The wait for the capture uses neither the provider nor a database connection.
            permit.release();
            return switch (response) {
                case Declined(var reason) -> new Outcome.Declined(order, reason);
                case Rejected(var reason) -> new Outcome.Rejected(order, reason);
                case AmountMismatch _ -> new Outcome.Rejected(order, AmountMismatch.REASON);
                case ActionRequired(var url) ->
                        order.status() == OrderStatus.NOTPAYED
                                ? new Outcome.ActionRequired(order, url)
                                : new Outcome.DeadlinePassed(order);
                case NotProcessed it when it.equals(NotProcessed.RATE_LIMITED) -> {
                    lastQueuedAt = clock.instant();
                    yield new Outcome.Busy();
                }
                case NotProcessed _ -> new Outcome.Unavailable(order);
                case Authorized _, AutoCaptured _ ->
                        new Outcome.Accepted(watch.await(captureWait, order));
                // PaymentJob queries the provider again later.
                case Unknown _ -> new Outcome.Accepted(order);
            };
        }
    }

    /// Returns why an order cannot be paid now, or empty if it can.
    private Optional<Outcome.Rejection> rejection(Order order) {
        return PaymentRules.rejection(order, settings.get().fulfilment(), clock.instant());
    }

    /// @param payment the payment, or null if the order is not payable, as when a double click's
    ///   second request finds it PAYING
    private record Attempt(Order order, @Nullable Payment payment) {}

    /// An acquired bulkhead permit, which can be released before it is closed.
    private final class Permit implements AutoCloseable {

        private boolean isHeld = true;

        void release() {
            if (isHeld) {
                isHeld = false;
                bulkhead.onComplete();
            }
        }

        @Override
        public void close() {
            release();
        }
    }
}
