package com.winemall.order.payments;

import com.winemall.order.orders.CheckoutGroupCommitter;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.provider.PaymentProvider.Answer;
import com.winemall.order.orders.core.provider.PaymentProvider.CaptureRefused;
import com.winemall.order.orders.core.provider.PaymentProvider.Rejected;
import com.winemall.order.orders.core.provider.PaymentProvider.Unknown;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.starter.database.commit.GroupCommit;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Applies the provider's responses to orders and payments.
@Component
class PaymentAnswerHandler {

    private static final Logger log = LoggerFactory.getLogger(PaymentAnswerHandler.class);

    private final CheckoutGroupCommitter checkouts;
    private final MeterRegistry meters;

    PaymentAnswerHandler(CheckoutGroupCommitter checkouts, MeterRegistry meters) {
        this.checkouts = checkouts;
        this.meters = meters;
    }

    /// @param asked the payment as it was when the provider was called
    /// @return the order after the commit; empty if the response came too late to apply
    /// @throws GroupCommit.OverloadedException if too many are waiting; the payment is due again
    ///   when its lease ends
    Optional<Order> handle(Payment asked, Answer answer) {
        return checkouts.applyAnswer(asked.orderId(), it -> apply(it, asked, answer));
    }

    private Optional<Order> apply(LockedOrder locked, Payment asked, Answer answer) {
        if (!locked.payment().applyAnswer(asked, answer)) {
            log.atInfo()
                    .addKeyValue("orderId", asked.orderId())
                    .addKeyValue("answer", answer)
                    .log("stale payment result ignored");
            return Optional.empty();
        }
        meters.counter("winemall.payment.answers", "answer", answer.getClass().getSimpleName())
                .increment();
        boolean needsALook =
                answer instanceof Unknown
                        || answer instanceof CaptureRefused
                        || answer instanceof Rejected;
        (needsALook ? log.atWarn() : log.atInfo())
                .addKeyValue("orderId", asked.orderId())
                .addKeyValue("attempt", asked.attempt())
                .addKeyValue("status", asked.status())
                .addKeyValue("answer", answer)
                .log("payment result received");
        return Optional.of(locked.order());
    }
}
