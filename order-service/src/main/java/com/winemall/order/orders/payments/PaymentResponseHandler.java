package com.winemall.order.orders.payments;

import com.winemall.order.orders.CheckoutGroupCommitter;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentProvider.AmountMismatch;
import com.winemall.order.orders.core.payments.PaymentProvider.CaptureRejected;
import com.winemall.order.orders.core.payments.PaymentProvider.ProviderResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.Rejected;
import com.winemall.order.orders.core.payments.PaymentProvider.Unknown;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.starter.database.commit.GroupCommit;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Applies the provider's responses to orders and payments.
@Component
class PaymentResponseHandler {

    private static final Logger log = LoggerFactory.getLogger(PaymentResponseHandler.class);

    private final CheckoutGroupCommitter groupCommitter;
    private final MeterRegistry meters;

    PaymentResponseHandler(CheckoutGroupCommitter groupCommitter, MeterRegistry meters) {
        this.groupCommitter = groupCommitter;
        this.meters = meters;
    }

    /// @param paymentAtRequest the payment as it was when the provider was called
    /// @return the order after the commit; empty if the response came too late to apply
    /// @throws GroupCommit.OverloadedException if too many are waiting; the payment is due again
    ///   when its lease ends
    Optional<Order> handle(Payment paymentAtRequest, ProviderResponse response) {
        return groupCommitter.applyResponse(
                paymentAtRequest.orderId(), it -> apply(it, paymentAtRequest, response));
    }

    private Optional<Order> apply(
            LockedOrder locked, Payment paymentAtRequest, ProviderResponse response) {
        if (!locked.payment().applyResponse(paymentAtRequest, response)) {
            log.atInfo()
                    .addKeyValue("orderId", paymentAtRequest.orderId())
                    .addKeyValue("response", response)
                    .log("stale payment result ignored");
            return Optional.empty();
        }
        meters.counter(
                        "winemall.payment.responses",
                        "response",
                        response.getClass().getSimpleName())
                .increment();
        boolean needsAttention =
                response instanceof Unknown
                        || response instanceof CaptureRejected
                        || response instanceof Rejected
                        || response instanceof AmountMismatch;
        (needsAttention ? log.atWarn() : log.atInfo())
                .addKeyValue("orderId", paymentAtRequest.orderId())
                .addKeyValue("attempt", paymentAtRequest.attempt())
                .addKeyValue("status", paymentAtRequest.status())
                .addKeyValue("response", response)
                .log("payment result received");
        return Optional.of(locked.order());
    }
}
